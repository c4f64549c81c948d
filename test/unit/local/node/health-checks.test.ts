import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { balancingScript, type Service } from "../../../../local/node/health-checks/rules";

/** The backends of a Service, with one node per given health check status. */
async function backends(
  context: TestContext,
  statuses: (number | "silent")[],
  change: Partial<Service> = {},
) {
  const addresses = statuses.map((_, index) => `127.0.0.${index + 1}`);
  let port = 0;
  for (const [index, status] of statuses.entries()) {
    const server = createServer((_, response) => {
      if (status !== "silent") response.writeHead(status).end();
    });
    await once(server.listen(port, addresses[index]), "listening");
    context.after(() => server.close().closeAllConnections());
    port = (server.address() as AddressInfo).port;
  }
  const service = {
    spec: { healthCheckNodePort: port, ports: [{ protocol: "TCP", port: 443, nodePort: 30443 }] },
    status: { loadBalancer: { ingress: [{}] } },
    ...change,
  };
  return /tcp dport 443 .* (mod .*)/.exec(await balancingScript([service], addresses))?.[1];
}

test("Nodes that fail the health check or do not answer get no traffic", async (context) => {
  assert.equal(
    await backends(context, [503, 200, "silent", 200]),
    "mod 2 map { 0 : 127.0.0.2 . 30443, 1 : 127.0.0.4 . 30443 }",
  );
});

test("A Service without a healthy node is left to kube-proxy", async (context) => {
  assert.equal(await backends(context, [503, 503]), undefined);
});

test("A pending Service does not take the port of another", async (context) => {
  assert.equal(await backends(context, [200], { status: { loadBalancer: {} } }), undefined);
});
