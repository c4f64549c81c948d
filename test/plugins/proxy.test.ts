import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, before, test, type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import { programText } from "../../components/service/program";
import { scriptPath } from "../../components/service/script-files";
import { unpackHaproxy } from "../support/haproxy";
import { send } from "../support/requests";
import { trickle } from "../support/slow-request";

const image = mkdtempSync(join(tmpdir(), "genestack-haproxy-"));
let haproxy: [string, ...string[]];
before(async () => void (haproxy = await unpackHaproxy(image)));
after(() => rmSync(image, { recursive: true }));

async function listen(handler?: RequestListener) {
  const server = createServer(handler);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { server, port: (server.address() as AddressInfo).port };
}

/** Never finishes /hang, returns the body of /echo, refuses /refuse without reading it, and otherwise returns the headers. */
const serve: RequestListener = (request, response) => {
  if (request.url === "/echo")
    buffer(request).then(
      (body) => response.end(body),
      () => undefined,
    );
  else if (request.url === "/refuse") response.writeHead(401).end();
  else if (request.url !== "/hang") response.end(JSON.stringify(request.headers));
};

/** Runs HAProxy before an API with one thread. */
async function startProxy(
  context: TestContext,
  queue: string,
  env: Record<string, string> = {},
  command = (file: string) => [...haproxy, "-db", "-q", "-f", file],
) {
  const api = await listen(serve);
  const free = await listen();
  free.server.close();
  const folder = mkdtempSync(join(tmpdir(), "genestack-proxy-"));
  const file = join(folder, "proxy.cfg");
  writeFileSync(
    file,
    programText("proxy.cfg")
      .replace("bind :", "bind 127.0.0.1:")
      .replace("/programs/proxy.lua", scriptPath("proxy.lua"))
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

const MiB = 2 ** 20;
const textOf = (bytes: number): Buffer => Buffer.from(randomBytes(bytes / 2).toString("hex"));

for (const [size, head, chunked] of [
  [1000, 10, false],
  [80_000, 10, false],
  [80_000, 70_000, false],
  [4 * MiB, 2 * MiB, false],
  [1000, 10, true],
  [4 * MiB, 2 * MiB, true],
] as const)
  test(`a ${chunked ? "chunked " : ""}body that stalls at byte ${head} of ${size} holds no slot, and arrives intact`, async (context) => {
    const { url } = await startProxy(context, "1s");
    const body = textOf(size);
    const slow = [1, 2, 3].map(() => trickle(`${url}/echo`, body, head, { chunked }));
    await setTimeout(500);
    assert.equal((await send(url)).status, 200);
    for (const request of slow) assert.ok((await request.finish()).text === body.toString());
  });

test("slow clients do not count as overload", async (context) => {
  const { url } = await startProxy(context, "1s");
  const body = textOf(1000);
  const slow = Array.from({ length: 600 }, (_, index) =>
    trickle(`${url}/echo`, body, 10, { chunked: index % 2 === 0 }),
  );
  context.after(() => slow.forEach(({ abort }) => abort()));
  await setTimeout(3000);
  assert.equal((await send(url)).status, 200);
});

test("a spooled request waits in the queue, and keeps its client's address", async (context) => {
  const { url, occupy } = await startProxy(context, "200ms", { DIRECT: "true" });
  const request = { body: "spooled", chunked: true, headers: { "x-forwarded-for": "192.0.2.1" } };
  assert.equal(JSON.parse((await send(url, request)).text)["x-forwarded-for"], "127.0.0.1");
  await occupy();
  assert.equal((await send(url, request)).status, 429);
});

test("a spooled request that its client abandons never reaches the API", async (context) => {
  const { url, api } = await startProxy(context, "1s");
  let requests = 0;
  api.on("request", () => requests++);
  const slow = [false, true].map((chunked) => trickle(`${url}/echo`, textOf(MiB), MiB / 2, { chunked }));
  await setTimeout(500);
  slow.forEach(({ abort }) => abort());
  await setTimeout(500);
  assert.equal(requests, 0);
});

test("the response to a spooled request arrives although the API has not read the body", async (context) => {
  const { url } = await startProxy(context, "1s");
  assert.equal((await send(`${url}/refuse`, { body: textOf(8 * MiB).toString() })).status, 401);
});

test("a body over 128 MiB is refused", async (context) => {
  const { url } = await startProxy(context, "1s");
  const { status, text } = await trickle(`${url}/echo`, Buffer.alloc(129 * MiB), 100_000).response;
  assert.deepEqual([status, text], [413, "The request is larger than 128 MiB.\n"]);
});

test("uploads are streamed, and take only their share of the slots", async (context) => {
  const uploads = { REQUESTS: "2", UPLOADS: "METH_PUT { path /echo /refuse }", UPLOAD_REQUESTS: "1" };
  const { url, api } = await startProxy(context, "5s", uploads);
  const body = Buffer.alloc(129 * MiB);
  const upload = (path: string) => trickle(`${url}${path}`, body, 10, { method: "PUT" });
  // One that the API refuses frees its slot while its client is still connected.
  assert.equal((await upload("/refuse").response).status, 401);

  const slow = [1, 2, 3].map(() => upload("/echo"));
  context.after(() => slow.forEach(({ abort }) => abort()));
  const [{ headers }] = await once(api, "request", { signal: AbortSignal.timeout(4000) });
  assert.equal(headers["x-streamed-upload"], "true");
  assert.equal((await send(url)).status, 200);
});

/** Sends requests of one caller one after another, so that they join the queue in order. */
async function sendMany(url: string, count: number, token: string) {
  for (let sent = 0; sent < count; sent++) {
    void send(url, { headers: { "x-auth-token": token } }).catch(() => undefined);
    await setTimeout(50);
  }
}

test("a busy caller waits behind the others", async (context) => {
  const { url, api } = await startProxy(context, "20s");
  const first = once(api, "request");
  await sendMany(`${url}/hang`, 6, "busy");
  void send(`${url}/hang`, { body: {}, headers: { "x-auth-token": "other" } }).catch(() => undefined);
  await setTimeout(200);
  const served = [];
  for (let next = first; served.length < 4;) {
    const [request, response] = await next;
    served.push(request.headers["x-auth-token"]);
    next = once(api, "request");
    response.end();
  }
  assert.deepEqual(served, ["busy", "busy", "other", "busy"]);
});

test("the reserve serves the reads of other callers, and nothing else", async (context) => {
  const { url, api } = await startProxy(context, "3s", { RESERVE: "true" });
  const started: string[] = [];
  api.on("request", (request) => started.push(`${request.method} ${request.url}`));
  for (let sent = 0; sent < 3; sent++)
    void send(`${url}/hang`, { body: {}, headers: { "x-auth-token": "busy" } }).catch(() => undefined);
  await once(api, "request");
  await setTimeout(200);
  const statuses = await Promise.all(
    [
      send(`${url}/busy`, { headers: { "x-auth-token": "busy" } }),
      send(`${url}/write`, { body: {}, headers: { "x-auth-token": "writer" } }),
      ...["one", "two", "three"].map((token) => send(`${url}/read`, { headers: { "x-auth-token": token } })),
    ].map(async (response) => (await response).status),
  );
  assert.deepEqual(statuses, [429, 429, 200, 200, 200]);
  assert.deepEqual(started, ["POST /hang", "GET /read", "GET /read", "GET /read"]);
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
