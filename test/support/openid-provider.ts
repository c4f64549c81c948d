import { generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { network } from "../../local/node/node";
import { selfSigned } from "./certificate";

export const client = { id: "keystone", secret: "a-client-secret" };
export const openidUser = { sub: "4711", preferred_username: "zoë", groups: ["admins", "unknown"] };

export interface OpenidProvider {
  issuer: string;
  certificate: string;
  /** An access token of the user, issued for a client. */
  tokenFor: (clientId: string) => string;
  stop: () => void;
}

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");
const lifetime = () => ({ iat: Math.floor(Date.now() / 1000), exp: Math.floor(Date.now() / 1000) + 600 });

/** Starts an OpenID provider on this machine. It logs every browser in as the same user, without a form. */
export async function startOpenidProvider(port: number): Promise<OpenidProvider> {
  const issuer = `https://${network.machine}:${port}`;
  const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  /** The client of each access token. */
  const tokens = new Map<string, string>();

  function tokenFor(clientId: string): string {
    const token = randomUUID();
    tokens.set(token, clientId);
    return token;
  }

  function idToken(nonce: string | null): string {
    const claims = { ...openidUser, ...lifetime(), iss: issuer, aud: client.id, nonce };
    const signed = `${encode({ alg: "RS256", kid: "only" })}.${encode(claims)}`;
    return `${signed}.${sign("sha256", Buffer.from(signed), privateKey).toString("base64url")}`;
  }

  function respond({ url, headers }: IncomingMessage, form: URLSearchParams): object | undefined {
    if (url === "/.well-known/openid-configuration")
      return {
        issuer,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        introspection_endpoint: `${issuer}/introspect`,
        jwks_uri: `${issuer}/keys`,
        response_types_supported: ["code"],
      };
    if (url === "/keys") return { keys: [{ ...publicKey.export({ format: "jwk" }), kid: "only" }] };
    if (headers.authorization !== `Basic ${btoa(`${client.id}:${client.secret}`)}`) return undefined;
    if (url === "/token")
      return { token_type: "Bearer", access_token: tokenFor(client.id), id_token: idToken(form.get("code")) };
    const owner = tokens.get(form.get("token")!);
    return owner ? { ...openidUser, ...lifetime(), active: true, client_id: owner } : { active: false };
  }

  const folder = mkdtempSync(join(tmpdir(), "genestack-openid-"));
  const certificate = await selfSigned(`IP:${network.machine}`, join(folder, "key"));
  const key = readFileSync(join(folder, "key"));
  rmSync(folder, { recursive: true });
  const server = createServer({ cert: certificate, key }, async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url!, issuer);
    if (pathname === "/authorize") {
      // The code is the nonce, which the ID token must repeat.
      const result = new URLSearchParams({ code: query.get("nonce")!, state: query.get("state")! });
      return void response.writeHead(302, { location: `${query.get("redirect_uri")}?${result}` }).end();
    }
    const body = respond(request, new URLSearchParams(await text(request)));
    response.writeHead(body ? 200 : 401, { "content-type": "application/json" });
    response.end(JSON.stringify(body ?? { error: "invalid_client" }));
  });
  await once(server.listen(port, network.machine), "listening");
  return { issuer, certificate, tokenFor, stop: () => server.close() };
}
