import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test, type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import { programText } from "../../components/service/program";
import { unpackHaproxy } from "../support/haproxy";
import { send } from "../support/requests";

const image = mkdtempSync(join(tmpdir(), "genestack-haproxy-"));
let haproxy: [string, ...string[]];
before(async () => void (haproxy = await unpackHaproxy(image)));
after(() => rmSync(image, { recursive: true }));

async function listen(handler?: RequestListener) {
  const server = createServer(handler);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { server, port: (server.address() as AddressInfo).port };
}

/** Runs HAProxy before an API with one thread, which never finishes /hang and otherwise returns the request's headers. */
async function startProxy(
  context: TestContext,
  queue: string,
  env: Record<string, string> = {},
  command = (file: string) => [...haproxy, "-db", "-q", "-f", file],
) {
  const api = await listen(
    ({ url, headers }, response) => url === "/hang" || response.end(JSON.stringify(headers)),
  );
  const free = await listen();
  free.server.close();
  const folder = mkdtempSync(join(tmpdir(), "genestack-proxy-"));
  const file = join(folder, "proxy.cfg");
  writeFileSync(
    file,
    programText("proxy.cfg")
      .replace("bind :", "bind 127.0.0.1:")
      .replace(/timeout queue \w+/, `timeout queue ${queue}`),
  );
  const [program, ...args] = command(file);
  const proxy = spawn(program!, args, {
    detached: true,
    stdio: "ignore",
    env: { ...process.env, PORT: `${free.port}`, PROGRAM_PORT: `${api.port}`, REQUESTS: "1", ...env },
  });
  context.after(() => {
    // Its process group, as the end of a container would.
    process.kill(-proxy.pid!, "SIGKILL");
    api.server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });
  const url = `http://127.0.0.1:${free.port}`;
  for (let tries = 0; tries < 100 && !(await send(url).catch(() => undefined)); tries++)
    await setTimeout(100);
  const occupy = async () => {
    void send(`${url}/hang`).catch(() => undefined);
    await once(api.server, "request");
  };
  return { url, occupy, api: api.server, proxy };
}

test("a request that times out in the queue gets the status that its client retries", async (context) => {
  const { url, occupy } = await startProxy(context, "200ms");
  await occupy();
  for (const [agent, expected] of [
    ["gophercloud/v2.0.0", 429],
    ["openstacksdk/3.0.0 keystoneauth1/5.6.1 python-requests/2.31.0", 503],
  ] as const) {
    const { status, headers } = await send(url, { headers: { "user-agent": agent } });
    assert.deepEqual([status, headers["retry-after"]], [expected, "10"], agent);
  }
});

test("requests beyond 500 are rejected at once", { timeout: 30_000 }, async (context) => {
  const { url, occupy } = await startProxy(context, "120s");
  await occupy();
  const { status, headers } = await Promise.any(Array.from({ length: 510 }, () => send(url)));
  assert.deepEqual([status, headers["retry-after"]], [429, "10"]);
});

test("an API that is down is not reported as overloaded", async (context) => {
  const { url, api } = await startProxy(context, "200ms");
  api.close();
  assert.equal((await send(url)).status, 503);
});

test("X-Forwarded-For is kept behind a gateway, and replaced behind a NodePort", async (context) => {
  const headers = {
    "x-forwarded-for": "192.0.2.1",
    x_forwarded_for: "192.0.2.2",
    forwarded: "for=192.0.2.3",
  };
  const received = async (env = {}) =>
    JSON.parse((await send((await startProxy(context, "1s", env)).url, { headers })).text);
  assert.equal((await received())["x-forwarded-for"], "192.0.2.1");
  const direct = await received({ DIRECT: "true" });
  assert.equal(direct["x-forwarded-for"], "127.0.0.1");
  assert.doesNotMatch(JSON.stringify(direct), /192\.0\.2/);
});

/** The command of a pod with internal TLS. Any file can stand in for the certificate that it watches. */
function withReload(file: string) {
  // The master executes its argv[0] again, which must also use the image's libraries.
  const wrapper = join(image, "haproxy");
  const [loader, ...args] = haproxy;
  writeFileSync(wrapper, `#!/bin/sh\nexec ${loader} --argv0 "$0" ${args.join(" ")} "$@"`, { mode: 0o755 });
  const script = programText("proxy.sh")
    .replace("haproxy -W", `${wrapper} -W`)
    .replaceAll(/\/etc\/certificate\/tls.crt|\/programs\/proxy.cfg/g, file);
  return ["sh", "-c", script];
}

test("with internal TLS, a soft stop finishes the open request and then ends the container", async (context) => {
  const { url, api, proxy } = await startProxy(context, "1s", {}, withReload);
  const answer = send(`${url}/hang`);
  const [, response] = await once(api, "request");
  const exited = once(proxy, "exit", { signal: AbortSignal.timeout(30_000) });
  proxy.kill("SIGUSR1");
  while (await send(url).catch(() => undefined)) await setTimeout(100);
  response.end();
  assert.equal((await answer).status, 200);
  assert.deepEqual(await exited, [0, null]);
});
