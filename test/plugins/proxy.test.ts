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
async function startProxy(context: TestContext, queue: string, env: Record<string, string> = {}) {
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
  const proxy = spawn(haproxy[0], [...haproxy.slice(1), "-db", "-q", "-f", file], {
    env: { ...process.env, PORT: `${free.port}`, PROGRAM_PORT: `${api.port}`, REQUESTS: "1", ...env },
  });
  context.after(() => {
    proxy.kill();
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
  return { url, occupy, api: api.server };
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
