import assert from "node:assert/strict";
import { type Request, type Response, send } from "./requests";

/* Sessions of a user with the APIs and the dashboards. Unlike api.ts, they return every response, whatever its status. */

/** A user of the default domain. */
export interface User {
  name: string;
  password: string;
}

/** Sends a call such as `GET /v2/images`. */
export type Client = (call: string, request?: Pick<Request, "body" | "headers">) => Promise<Response>;

export function successful(response: Response): Response {
  assert.ok(response.status >= 200 && response.status < 300, `${response.status} ${response.text}`);
  return response;
}

export const json = (response: Response): any => JSON.parse(successful(response).text || "null");

export const clientOf =
  (url: string, headers: Record<string, string>): Client =>
  (call, request = {}) => {
    const [method, path] = call.split(" ");
    return send(`${url}${path}`, { method, body: request.body, headers: { ...headers, ...request.headers } });
  };

export interface ApiSession {
  token: string;
  /** The public URL of a service type. */
  url: (type: string) => string;
}

/** Without a project, the token is unscoped. */
export async function logIn(keystone: string, user: User, project?: string): Promise<ApiSession> {
  const domain = { id: "default" };
  const identity = { methods: ["password"], password: { user: { ...user, domain } } };
  const scope = project ? { project: { name: project, domain } } : "unscoped";
  const response = await send(`${keystone}/auth/tokens`, { body: { auth: { identity, scope } } });
  const { catalog } = json(response).token;
  return {
    token: response.headers["x-subject-token"] as string,
    url: (type) => {
      const { endpoints } = catalog.find((service: any) => service.type === type);
      return endpoints.find((endpoint: any) => endpoint.interface === "public").url.replace(/\/$/, "");
    },
  };
}

/** The cookies that these responses set; the last value counts. */
const cookiesOf = (...responses: Response[]): Map<string, string> =>
  new Map(
    responses
      .flatMap(({ headers }) => headers["set-cookie"] ?? [])
      .map((cookie) => /^([^=]+)=([^;]*)/.exec(cookie)!.slice(1) as [string, string]),
  );

const cookieHeader = (cookies: Map<string, string>): string =>
  [...cookies].map(([name, value]) => `${name}=${value}`).join("; ");

/** Calls the REST API that Horizon's pages use. */
export async function horizonClient(url: string, { name, password }: User): Promise<Client> {
  const page = `${url}/auth/login/`;
  const form = await send(page, { headers: { accept: "text/html" } });
  const fields = new URLSearchParams({
    username: name,
    password,
    domain: "Default",
    region: "default",
    csrfmiddlewaretoken: cookiesOf(form).get("csrftoken")!,
  });
  const login = await send(page, {
    headers: {
      "content-type": "application/x-www-form-urlencoded",
      cookie: cookieHeader(cookiesOf(form)),
      referer: page,
    },
    body: `${fields}`,
  });
  assert.equal(login.status, 302, `${name} cannot log in to Horizon`);
  const cookies = cookiesOf(form, login);
  return clientOf(`${url}/api`, {
    cookie: cookieHeader(cookies),
    referer: page,
    "x-csrftoken": cookies.get("csrftoken")!,
    "x-requested-with": "XMLHttpRequest",
  });
}

/** Calls Skyline's own API. */
export async function skylineClient(url: string, { name, password }: User): Promise<Client> {
  const api = `${url}/api/openstack/skyline/api/v1`;
  const [region] = json(await send(`${api}/contrib/regions`));
  const login = await send(`${api}/login`, { body: { region, domain: "Default", username: name, password } });
  return clientOf(api, { cookie: cookieHeader(cookiesOf(successful(login))) });
}
