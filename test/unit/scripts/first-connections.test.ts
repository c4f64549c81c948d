import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { test, type TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { awaitConnections } from "../../../components/service/await-connections";
import type { PodValues } from "../../../components/service/values";
import { attempt } from "../../../lib/run";
import { programs, python, skip } from "./python";

const listen = async (context: TestContext, port = 0, answer = ""): Promise<Server> => {
  const server = createServer((socket) =>
    socket.on("error", () => {}).once("data", () => socket.end(answer)),
  );
  await once(server.listen(port, "127.0.0.1"), "listening");
  context.after(() => void server.close());
  return server;
};
const portOf = (server: Server) => (server.address() as AddressInfo).port;

/** A port whose server has stopped. */
async function closedPort(context: TestContext): Promise<number> {
  const server = await listen(context);
  const port = portOf(server);
  await once(server.close(), "close");
  return port;
}

/** The container's command, with another deadline. */
function awaiting(seconds: number, ...targets: string[]) {
  const { init } = awaitConnections<PodValues>({ command: ["job"] }, targets);
  const [shell, ...args] = init!["await-connections"]!.command;
  args[3] = `${seconds}`;
  return attempt(shell!, args);
}

test("a pod waits until a target that refused it accepts", async (context) => {
  const port = await closedPort(context);
  const result = awaiting(30, `127.0.0.1:${port}`);
  assert.equal(await Promise.race([result, sleep(1500, "waiting")]), "waiting");
  await listen(context, port);
  assert.equal((await result).code, 0);
});

test("every target must accept, but only one of a target's alternatives", async (context) => {
  const open = `127.0.0.1:${portOf(await listen(context))}`;
  const closed = `127.0.0.1:${await closedPort(context)}`;
  assert.equal((await awaiting(0, `${closed},${open}`, `${open},${closed}`)).code, 0);
  const { code, stderr } = await awaiting(1, open, closed);
  assert.equal(code, 1);
  assert.ok(stderr.startsWith(`Cannot connect to ${closed} after 1 s: Connection refused.`), stderr);
  assert.match(stderr, /NetworkPolicy/);
});

const send = (port: number, seconds: number) =>
  python(
    [
      "-c",
      `import kubernetes_api, ssl, urllib.request
kubernetes_api.DEADLINE = ${seconds}
print(kubernetes_api.send(urllib.request.Request("http://127.0.0.1:${port}/"), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)))`,
    ],
    { PYTHONPATH: programs, no_proxy: "127.0.0.1" },
  );

test("a refused request to the Kubernetes API is retried until the deadline", { skip }, async (context) => {
  const port = await closedPort(context);
  const failed = await send(port, 1);
  assert.ok(failed.stderr.includes(`Cannot connect to the Kubernetes API at 127.0.0.1:${port} after 1 s`));
  const result = send(port, 30);
  assert.equal(await Promise.race([result, sleep(2500, "waiting")]), "waiting");
  await listen(context, port, "HTTP/1.0 200 OK\r\n\r\n42");
  assert.equal((await result).stdout.trim(), "42");
});

test("an HTTP error of the Kubernetes API is not retried", { skip }, async (context) => {
  const server = await listen(context, 0, "HTTP/1.0 403 Forbidden\r\n\r\n");
  assert.match((await send(portOf(server), 2)).stderr, /urllib\.error\.HTTPError: HTTP Error 403/);
});
