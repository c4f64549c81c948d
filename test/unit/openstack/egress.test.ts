import assert from "node:assert/strict";
import { test } from "node:test";
import type { ServiceDescription } from "../../../components/service/description";
import { egressRules } from "../../../components/service/egress";
import type { Surroundings } from "../../../components/service/surroundings";
import { around, description } from "./around";

/** The rules beyond those that every service has. */
const added = (service: Partial<ServiceDescription>, surroundings: Partial<Surroundings> = {}) =>
  egressRules(description(service), around(surroundings)).slice(egressRules(description(), around()).length);

test("an entry is a port, a range, a port in address ranges or a port in a namespace", () => {
  assert.deepEqual(
    added({
      egress: [443, [6800, 7568], { port: 9000, cidrs: ["10.1.0.0/24"] }, { port: 80, namespace: "rook" }],
    }),
    [
      { port: 443 },
      { port: 6800, endPort: 7568 },
      { port: 9000, blocks: [{ cidr: "10.1.0.0/24" }] },
      { port: 80, namespace: "rook" },
    ],
  );
});

test("A CIDR loses its host bits, which Kubernetes refuses", () => {
  const cidrs = ["10.1.0.5/24", "10.1.0.5/32", "fd00::1/64", "0.0.0.0/0"];
  const blocks = ["10.1.0.0/24", "10.1.0.5/32", "fd00::/64", "0.0.0.0/0"].map((cidr) => ({ cidr }));
  assert.deepEqual(added({ egress: [{ port: 9000, cidrs }] }), [{ port: 9000, blocks }]);
  assert.deepEqual(added({ web: { ports: [443], private: cidrs } })[0]!.blocks!.slice(2), blocks);
});

test("an empty list of address ranges opens nothing", () => {
  assert.deepEqual(added({ egress: [{ port: 9000, cidrs: [] }] }), []);
});

test("public endpoints are reached at the port of the gateway's pods", () => {
  const gateway = { name: "gateway", namespace: "openstack" };
  const envoy = { port: 10443, namespace: "operators" };
  assert.deepEqual(added({ callsGateway: true }, { gateway }), [envoy]);
  assert.deepEqual(added({ limits: true }, { gateway }), [envoy, { port: 443 }]);
  assert.deepEqual(added({ callsGateway: true }), []);
  assert.deepEqual(added({}, { gateway }), []);
});

test("switching RabbitMQ to or from TLS closes no port that running pods use", () => {
  const rulesWith = (port: number) =>
    egressRules(description(), around({ queue: { ...around().queue!, port } }));
  assert.deepEqual(rulesWith(5671), rulesWith(5672));
});
