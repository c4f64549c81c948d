import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingHttpHeaders, request, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { keystone } from "../../components/openstack/keystone";
import { serviceValues } from "../../components/service/service-values";
import { scriptPath } from "../../components/service/script-files";
import { unpackHaproxy } from "../support/haproxy";
import { around } from "../unit/openstack/around";

const staff = { issuer: "https://login.example.org/realms/staff", clientId: "keystone", secret: "of-staff" };
const proxyImage = "haproxy:3.0";
const description = keystone({
  namespace: "openstack",
  region: "RegionOne",
  publicUrl: "https://identity.cloud.example.org",
  identityProviders: { staff },
  dashboards: ["https://dashboard.cloud.example.org"],
  proxyImage,
  apacheImage: "apache:2.4",
});
const { files } = serviceValues(description, around({ keystone: undefined, queue: undefined, proxyImage }));

/** Answers with its name and the headers that it has got. */
async function listen(name: string): Promise<Server> {
  const server = createServer((asked, answer) => answer.end(JSON.stringify([name, asked.headers])));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

const portOf = (server: Server) => (server.address() as AddressInfo).port;

async function ask(port: number, path: string, headers: Record<string, string>) {
  const asked = request({ host: "127.0.0.1", port, path, headers }).end();
  const [answer] = await once(asked, "response");
  let text = "";
  for await (const part of answer) text += part;
  return JSON.parse(text) as [name: string, headers: IncomingHttpHeaders];
}

/** Runs HAProxy with the API's configuration before two servers that stand for Keystone and Apache. */
async function behindProxy(work: (port: number) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-proxy-"));
  const [haproxy, ...loaderArgs] = await unpackHaproxy(folder);
  const [program, apache, free] = await Promise.all([listen("program"), listen("apache"), listen("")]);
  const port = portOf(free);
  free.close();
  const file = join(folder, "proxy.cfg");
  writeFileSync(
    file,
    files["proxy.cfg"]!.replace("127.0.0.1:25000", `127.0.0.1:${portOf(apache)}`)
      .replace('bind :"${PORT}"', 'bind 127.0.0.1:"${PORT}"')
      .replace("/programs/proxy.lua", scriptPath("proxy.lua")),
  );
  const env = { ...process.env, PORT: `${port}`, PROGRAM_PORT: `${portOf(program)}`, REQUESTS: "2" };
  const proxy = spawn(haproxy, [...loaderArgs, "-db", "-q", "-f", file], { env, stdio: "inherit" });
  const ended = once(proxy, "exit");
  try {
    for (let tries = 0; tries < 100; tries++) {
      if (await ask(port, "/", {}).catch(() => undefined)) break;
      await setTimeout(100);
    }
    await work(port);
  } finally {
    proxy.kill();
    await ended;
    program.close();
    apache.close();
    rmSync(folder, { recursive: true });
  }
}

test("no client brings claims of its own, however it spells them, and wherever to", () =>
  behindProxy(async (port) => {
    const claims = ["OIDC-sub", "oidc-email", "OIDC_groups", "oIdC_Proof", "OIDC", "Oidc-preferred_username"];
    const forged = Object.fromEntries([...claims, "X-Auth-Token"].map((name) => [name, "forged"]));
    const provider = "identity_providers/staff/protocols/openid";
    for (const [path, expected] of [
      ["/v3/auth/tokens", "program"],
      [`/v3/auth/OS-FEDERATION/websso/openid`, "program"],
      [`/v3/OS-FEDERATION/${provider}`, "program"],
      ["/v3/OS-FEDERATION/identity_providers/unknown/protocols/openid/auth", "program"],
      [`/v3//OS-FEDERATION/${provider}/auth`, "program"],
      [`/v3/OS-FEDERATION/${provider}/auth`, "apache"],
      [`/v3/auth/OS-FEDERATION/${provider}/websso?origin=https://dashboard`, "apache"],
      [`/v3/auth/OS-FEDERATION/${provider}/redirect?code=1`, "apache"],
    ] as const) {
      const [name, headers] = await ask(port, path, forged);
      assert.equal(name, expected, path);
      assert.equal(headers["x-auth-token"], "forged");
      assert.deepEqual(
        Object.keys(headers).filter((header) => /^oidc/i.test(header)),
        [],
        path,
      );
    }
  }));
