import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { parse } from "yaml";
import { authorityFile } from "../../../local/authorities";
import { cloudsFile } from "../../../local/environment";
import { send } from "../requests";

export interface Answer {
  status: number;
  text: string;
  json: any;
  /** Of a login. */
  token: string;
}

/** Unlike `Api`, it takes any token and headers, and returns refusals. A path is relative to the service's endpoint. */
export type Call = (
  type: string,
  call: string,
  body?: unknown,
  headers?: Record<string, string>,
) => Promise<Answer>;

export interface Session {
  token: string;
  user: string;
  project: string;
  urls: Record<string, string>;
  call: Call;
}

export interface Users {
  admin: Session;
  /** A member of two projects. */
  alice: Session;
  /** Alice in her other project. */
  aliceElsewhere: Session;
  /** A member of Alice's first project. */
  bob: Session;
}

export interface Case {
  /** It begins with the advisory's ID. */
  name: string;
  /** The service type that the cloud must have. */
  type: string;
  /** Default: every release. */
  until?: string;
  /** @param defer registers a cleanup step; the last one runs first */
  run: (users: Users, defer: (step: () => Promise<unknown>) => void) => Promise<void>;
}

export const uniqueName = (): string => `advisory-${randomUUID().slice(0, 8)}`;

/** Asserts an answer's status, and returns its JSON. */
export async function expect(status: number, request: Promise<Answer>): Promise<any> {
  const answer = await request;
  assert.equal(
    answer.status,
    status,
    `status ${answer.status} instead of ${status}: ${answer.text.slice(0, 500)}`,
  );
  return answer.json;
}

const clouds = () => parse(readFileSync(cloudsFile, "utf8")).clouds.genestack.auth;

function callWith(urls: Record<string, string>, token?: string): Call {
  return async (type, call, body, headers) => {
    const [method, path] = call.split(" ");
    const response = await send(new URL(`${urls[type]}${path}`).href, {
      method,
      body,
      headers: { ...(token && { "x-auth-token": token }), ...headers },
      ca: existsSync(authorityFile) ? readFileSync(authorityFile) : undefined,
    });
    const isJson = response.text !== "" && response.headers["content-type"]?.includes("json");
    return {
      status: response.status,
      text: response.text,
      json: isJson ? JSON.parse(response.text) : undefined,
      token: response.headers["x-subject-token"] as string,
    };
  };
}

/** @param identity its first key is the authentication method */
export const requestToken = (identity: object, scope?: object): Promise<Answer> =>
  callWith({ identity: clouds().auth_url })("identity", "POST /auth/tokens", {
    auth: { identity: { methods: Object.keys(identity).slice(0, 1), ...identity }, scope },
  });

export async function logIn(identity: object, scope?: object): Promise<Session> {
  const answer = requestToken(identity, scope);
  const { user, project, catalog } = (await expect(201, answer)).token;
  const urls = Object.fromEntries(
    catalog.map(({ type, endpoints }: any) => [
      type,
      endpoints.find((endpoint: any) => endpoint.interface === "public")?.url.replace(/\/$/, ""),
    ]),
  );
  const { token } = await answer;
  return { token, user: user.id, project: project?.id, urls, call: callWith(urls, token) };
}

/** @param scope Default: the administrator's project. */
export function logInAsAdmin(scope?: object): Promise<Session> {
  const { username, password, user_domain_name, project_name, project_domain_name } = clouds();
  return logIn(
    { password: { user: { name: username, password, domain: { name: user_domain_name } } } },
    scope ?? { project: { name: project_name, domain: { name: project_domain_name } } },
  );
}
