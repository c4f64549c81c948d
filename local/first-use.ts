import * as http from "node:http";
import * as https from "node:https";
import { isIPv4 } from "node:net";
import { attempt, run } from "../lib/run";
import { addresses } from "../settings/addresses";
import type { Settings } from "../settings/schema";
import { readAuthority } from "./authorities";
import { prepareFirstServer } from "./first-server";

/*
 * What users of a cloud wait for first, while it comes up. For `make bench`.
 */

/**
 * When Keystone gave the administrator a token, in milliseconds since 1970.
 *
 * @param over whether nobody waits any more; then the answer is NaN
 */
export async function firstToken(
  { domain }: Settings,
  env: Record<string, string>,
  over: () => boolean,
): Promise<number> {
  const { nodePort, host } = addresses.keystone.api!;
  const origin = isIPv4(domain) ? `http://${domain}:${nodePort}` : `https://${host}.${domain}`;
  while (!over()) {
    const password = await administratorsPassword(env);
    if (password && (await givesToken(`${origin}/v3/auth/tokens`, password, await readAuthority(env))))
      return Date.now();
    await new Promise((done) => setTimeout(done, 500));
  }
  return NaN;
}

/** Undefined before the Secret is there. */
async function administratorsPassword(env: Record<string, string>): Promise<string | undefined> {
  const secret = ["get", "secret", "keystone-admin", "-n", "openstack", "-o", "jsonpath={.data.password}"];
  const { code, stdout } = await attempt("kubectl", secret, { env });
  return code === 0 ? Buffer.from(stdout, "base64").toString() : undefined;
}

function givesToken(url: string, password: string, ca: string): Promise<boolean> {
  const user = { name: "admin", domain: { name: "Default" }, password };
  const body = JSON.stringify({ auth: { identity: { methods: ["password"], password: { user } } } });
  const { request } = url.startsWith("https:") ? https : http;
  // Node.js was started before the cloud had an authority.
  const options = { method: "POST", headers: { "content-type": "application/json" }, ca, timeout: 10_000 };
  return new Promise((done) => {
    const call = request(url, options, ({ statusCode }) => done(statusCode === 201));
    call.on("timeout", () => call.destroy()).on("error", () => done(false));
    call.end(body);
  });
}

/** Starts the server that `make up` speaks of, and waits until it answers a ping. */
export async function firstServer(settings: Settings, env: Record<string, string>): Promise<void> {
  const [create = "false", ping = "false"] = await prepareFirstServer(settings, env);
  await run("sh", ["-c", `${create} && ${ping}`], { env, timeout: 300 });
}
