import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { ownChart } from "../../components/infrastructure/charts";
import { eventually } from "../support/cloud";
import { unpackHaproxy } from "../support/haproxy";
import { helm } from "../support/plain-chart";
import { send } from "../support/requests";

async function startProxy(context: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-haproxy-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [loader, ...haproxy] = await unpackHaproxy(folder);

  // One HTTP server stands in for each Service, and answers with its name.
  const unhealthy = new Set<string>();
  const env: Record<string, string> = {};
  const seen = { checks: 0, log: "" };
  let port = 0;
  const listen = async (name: string, address: string, at: number) => {
    const server = createServer((_, response) =>
      response.writeHead(unhealthy.has(name) ? 503 : 200).end(name),
    );
    server.on("request", ({ url }) => url === "/readiness" && seen.checks++);
    context.after(() => server.close());
    await once(server.listen(at, address), "listening");
    return { server, port: (server.address() as AddressInfo).port };
  };
  const servers = [];
  for (const [index, name] of ["secondary", "primary", "a", "b", "c"].entries()) {
    const address = `127.0.1.${index + 1}`;
    env[`${name.toUpperCase()}_SERVICE_HOST`] = address;
    servers.push(await listen(name, address, port));
    port = servers[0]!.port;
  }

  const values = {
    primary: "primary",
    secondary: "secondary",
    servers: ["a", "b", "c"],
    port,
    check: { port },
  };
  const { stdout } = await helm(ownChart("database-proxy"), values, "--show-only=templates/configmap.yaml");
  const file = join(folder, "haproxy.cfg");
  const configuration: string = parse(stdout).data["haproxy.cfg"];
  writeFileSync(
    file,
    configuration.replace("bind :", "bind 127.0.2.1:").replace("bind :3307", `bind 127.0.2.2:${port}`),
  );
  writeFileSync(join(folder, "idle.lua"), parse(stdout).data["idle.lua"]);
  const daemonSet = await helm(ownChart("database-proxy"), values, "--show-only=templates/daemonset.yaml");
  const flags = parse(daemonSet.stdout).spec.template.spec.containers[0].command.slice(1, -1);
  const proxy = spawn(loader, [...haproxy, ...flags, file], { env });
  proxy.stdout.on("data", (text) => (seen.log += text));
  context.after(() => proxy.kill());

  const routesTo = (expected: string[]) =>
    eventually(expected.join(), 30, async () => {
      const answers = await Promise.all(Array.from({ length: 12 }, () => send(`http://127.0.2.2:${port}`)));
      assert.deepEqual([...new Set(answers.map(({ text }) => text))].sort(), expected);
      return true;
    });
  return { routesTo, unhealthy, servers, seen, port };
}

test("reads go to the secondary Service, then to the healthy nodes, and last to the writer", async (context) => {
  const { routesTo, unhealthy, servers } = await startProxy(context);
  await routesTo(["secondary"]);
  unhealthy.add("c");
  await routesTo(["a", "b"]);
  unhealthy.add("b");
  await routesTo(["a"]);
  unhealthy.add("a");
  await routesTo(["primary"]);
  unhealthy.clear();
  await routesTo(["secondary"]);
  servers[0]!.server.close();
  await routesTo(["a", "b", "c"]);
});

test("a proxy logs a node that fails its check", async (context) => {
  const { routesTo, unhealthy, seen } = await startProxy(context);
  unhealthy.add("c");
  await routesTo(["a", "b"]);
  assert.match(seen.log, /servers\/c is DOWN.*503/);
});

test("a proxy checks only while it has clients, or has lost the primary", async (context) => {
  const { servers, seen, port } = await startProxy(context);
  const untilPaused = () =>
    eventually("the checks pause", 30, async () => {
      const before = seen.checks;
      await sleep(3000);
      return seen.checks === before ? before : 0;
    });
  await untilPaused();
  const open = () => connect(port, "127.0.2.1").resume();

  // A probe of the kubelet meets a failover, which marks the primary down. Two checks bring it back.
  const primary = servers[1]!.server.close();
  const probe = open();
  await once(servers[2]!.server, "connection");
  probe.destroy();
  primary.listen(port, "127.0.1.2");
  await sleep(8000);
  const checks = await untilPaused();

  const client = open();
  await once(primary, "connection", { signal: AbortSignal.timeout(30_000) });
  await eventually("the checks resume", 30, async () => seen.checks > checks);
  client.destroy();
});

test("Without a primary and without clients, a proxy still notices a node that returns", async (context) => {
  const { servers, unhealthy, seen } = await startProxy(context);
  servers[1]!.server.close();
  for (const name of ["a", "b", "c"]) unhealthy.add(name);
  await eventually("all nodes are down", 30, async () => /servers\/b is DOWN/.test(seen.log));
  // Longer than a new proxy checks without a client.
  await sleep(8000);
  unhealthy.delete("b");
  await eventually("it is up", 15, async () => /servers\/b is UP/.test(seen.log));
});
