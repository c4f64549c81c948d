import { existsSync, readFileSync } from "node:fs";
import { parse } from "yaml";
import { authorityFile } from "../../local/authorities";
import { cloudsFile } from "../../local/environment";
import { send } from "./requests";

/** Calls a public endpoint by its service type: `api("image", "GET /v2/images")`. Rejects with the status of an error. */
export type Api = (type: string, call: string, body?: unknown) => Promise<any>;

/** Logs in with these fields of clouds.yaml over the administrator's. */
export async function apiAs(
  credentials: Record<string, string> = {},
  tokenHeader = "x-auth-token",
): Promise<Api> {
  const auth = { ...parse(readFileSync(cloudsFile, "utf8")).clouds.genestack.auth, ...credentials };
  const user = { name: auth.username, password: auth.password, domain: { name: auth.user_domain_name } };
  const scope = { project: { name: auth.project_name, domain: { name: auth.project_domain_name } } };
  const ca = existsSync(authorityFile) ? readFileSync(authorityFile) : undefined;
  const logIn = async () => {
    const login = await send(`${auth.auth_url}/auth/tokens`, {
      ca,
      body: { auth: { identity: { methods: ["password"], password: { user } }, scope } },
    });
    if (login.status !== 201) throw new Error(`${auth.username} cannot log in: ${login.text}`);
    return { ...JSON.parse(login.text).token, id: login.headers["x-subject-token"] };
  };
  let token = await logIn();
  return async (type, call, body) => {
    // A drill can outlast a token.
    if (Date.parse(token.expires_at) < Date.now() + 300_000) token = await logIn();
    const [method, path] = call.split(" ");
    const { endpoints } = token.catalog.find((service: any) => service.type === type);
    const { url } = endpoints.find((endpoint: any) => endpoint.interface === "public");
    const headers = {
      [tokenHeader]: token.id,
      "x-openstack-nova-api-version": "2.79",
      ...(type === "block-storage" && { "openstack-api-version": "volume 3.42" }),
      ...(typeof body === "string" ? { "content-type": "application/octet-stream" } : {}),
      ...(Array.isArray(body) && { "content-type": "application/openstack-images-v2.1-json-patch" }),
    };
    const { status, text } = await send(`${url.replace(/\/$/, "")}${path}`, { method, headers, body, ca });
    if (status >= 300) throw new Error(`${type}: ${call}: status ${status}: ${text.slice(0, 300)}`);
    return JSON.parse(text || "null");
  };
}
