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

interface HorizonLogin {
  /** The response to the login form. */
  response: Response;
  /** Posts a further form in the same session. */
  submit: (path: string, fields: Record<string, string>) => Promise<Response>;
  /** The headers with which Horizon's pages call its REST API. */
  headers: () => Record<string, string>;
}

/** Submits the login form, as a browser does. */
export async function horizonLogin(url: string, { name, password }: User): Promise<HorizonLogin> {
  const referer = `${url}/auth/login/`;
  const responses = [await send(referer, { headers: { accept: "text/html" } })];
  const cookie = () => cookieHeader(cookiesOf(...responses));
  const csrfToken = () => cookiesOf(...responses).get("csrftoken")!;
  const submit: HorizonLogin["submit"] = async (path, fields) => {
    const response = await send(`${url}${path}`, {
      headers: { "content-type": "application/x-www-form-urlencoded", cookie: cookie(), referer },
      body: `${new URLSearchParams({ ...fields, csrfmiddlewaretoken: csrfToken() })}`,
    });
    responses.push(response);
    return response;
  };
  return {
    response: await submit("/auth/login/", {
      username: name,
      password,
      domain: "Default",
      region: "default",
    }),
    submit,
    headers: () => ({
      cookie: cookie(),
      referer,
      "x-csrftoken": csrfToken(),
      "x-requested-with": "XMLHttpRequest",
    }),
  };
}

/** The headers of a user who is logged in to Horizon. */
export async function horizonHeaders(url: string, user: User): Promise<Record<string, string>> {
  const { response, headers } = await horizonLogin(url, user);
  assert.equal(response.status, 302, `${user.name} cannot log in to Horizon`);
  return headers();
}

/** Calls the REST API that Horizon's pages use. */
export const horizonClient = async (url: string, user: User): Promise<Client> =>
  clientOf(`${url}/api`, await horizonHeaders(url, user));

/** Calls Skyline's own API. */
export async function skylineClient(url: string, { name, password }: User): Promise<Client> {
  const api = `${url}/api/openstack/skyline/api/v1`;
  const [region] = json(await send(`${api}/contrib/regions`));
  const login = await send(`${api}/login`, { body: { region, domain: "Default", username: name, password } });
  return clientOf(api, { cookie: cookieHeader(cookiesOf(successful(login))) });
}
