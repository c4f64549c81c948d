import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hashOf } from "../lib/cache";
import { cache, project, state } from "../lib/paths";
import { run } from "../lib/run";
import { textOf } from "../lib/text";

/** Certificate of the authority that vouches for the cloud's names, where it is the cloud's own. Browsers can be given it. */
export const authorityFile = join(state, "authority.crt");

/**
 * It, and the authorities that this machine trusts. It outlives the cloud: programs of shells that were told to read it
 * would trust nobody otherwise.
 */
const authoritiesFile = join(cache, `authorities-${hashOf({ texts: [project] })}.crt`);

/** Where make finds it, which gives it to Node.js. */
const authoritiesLink = join(state, "authorities.crt");

const machine = "/etc/ssl/certs/ca-certificates.crt";
const mark = "# The authority of a cloud:\n";

/** Has programs trust the cloud beside what they trust anyway: OpenSSL's and Go's, curl, Python's requests, Node.js. */
export function trustVariables(): Record<string, string> {
  if (!existsSync(authoritiesFile)) trust("");
  const names = ["SSL_CERT_FILE", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE", "NODE_EXTRA_CA_CERTS"];
  return Object.fromEntries(names.map((name) => [name, authoritiesFile]));
}

/** Certificate of the authority that vouches for the names of the cloud; "" where it is not the cloud's own. */
export async function readAuthority(env: Record<string, string>): Promise<string> {
  const secret = ["get", "secret", "gateway-certificate", "--namespace=openstack", "--ignore-not-found"];
  const encoded = await run("kubectl", [...secret, "--output=jsonpath={.data.ca\\.crt}"], { env });
  return Buffer.from(encoded, "base64").toString();
}

/** Trusts the authority of the cloud that is deployed. */
export async function trustCloud(env: Record<string, string>): Promise<void> {
  const own = await readAuthority(env);
  if (own) writeFileSync(authorityFile, own);
  else rmSync(authorityFile, { force: true });
  trust(own);
  rmSync(authoritiesLink, { force: true });
  symlinkSync(authoritiesFile, authoritiesLink);
}

/** @param own certificate of the cloud's authority; "" where there is none, or no cloud any more */
export function trust(own: string): void {
  const given = process.env.SSL_CERT_FILE ?? "";
  const text = existsSync(given) ? readFileSync(given, "utf8") : textOf(machine);
  mkdirSync(cache, { recursive: true });
  writeFileSync(authoritiesFile, `${text.split(mark)[0]}${mark}${own}`);
}
