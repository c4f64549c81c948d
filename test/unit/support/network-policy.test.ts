import assert from "node:assert/strict";
import { test } from "node:test";
import { allows, type Connection, type Pod } from "../../support/network-policy";

const policy = (spec: any, namespace = "a") => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: { name: "p", namespace },
  spec: { podSelector: {}, ...spec },
});

const client: Pod = { namespace: "a", labels: { app: "client" } };
const server: Pod = { namespace: "a", labels: { app: "server" }, ports: { http: 80 } };
const stranger: Pod = { namespace: "b", labels: { app: "client" } };
const connection: Connection = { from: client, to: server, port: 80 };

test("pods that no policy selects are open", () => {
  assert.ok(allows([], connection));
  assert.ok(allows([policy({}, "b")], connection));
  assert.ok(allows([policy({ podSelector: { matchLabels: { app: "other" } } })], connection));
});

test("a policy without rules closes its directions, by default the incoming one", () => {
  assert.ok(!allows([policy({})], connection));
  assert.ok(!allows([policy({ policyTypes: ["Egress"] })], connection));
  const incoming = policy({ podSelector: { matchLabels: { app: "client" } } });
  assert.ok(allows([incoming], connection));
});

test("both ends must allow a connection, and one policy of each is enough", () => {
  const send = policy({ policyTypes: ["Egress"], egress: [{ ports: [{ port: 80 }] }] });
  const take = policy({ ingress: [{ from: [{ podSelector: {} }] }] });
  assert.ok(allows([send, take], connection));
  assert.ok(allows([send, take, policy({})], connection));
  assert.ok(!allows([send, policy({})], connection));
  assert.ok(!allows([send, take], { ...connection, port: 81 }));
});

test("a peer without a namespace selector is of the policy's namespace", () => {
  const take = policy({ ingress: [{ from: [{ podSelector: { matchLabels: { app: "client" } } }] }] });
  assert.ok(allows([take], connection));
  assert.ok(!allows([take], { ...connection, from: stranger }));
  assert.ok(!allows([take], { ...connection, from: "outside" }));
  const fromB = { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "b" } } };
  assert.ok(allows([policy({ ingress: [{ from: [fromB] }] })], { ...connection, from: stranger }));
});

test("ports go by number and protocol, and names are refused", () => {
  const take = (port: unknown, protocol?: string) => [policy({ ingress: [{ ports: [{ port, protocol }] }] })];
  assert.ok(allows(take(80), connection));
  assert.ok(!allows(take(81), connection));
  assert.throws(() => allows(take("http"), connection), /named port http/);
  assert.ok(!allows(take(80, "UDP"), connection));
  assert.ok(allows(take(80, "UDP"), { ...connection, protocol: "UDP" }));
});

test("the internet is no pod", () => {
  const internet = { ipBlock: { cidr: "0.0.0.0/0", except: ["10.0.0.0/8"] } };
  const take = [policy({ ingress: [{ from: [internet] }] })];
  assert.ok(allows(take, { ...connection, from: "outside" }));
  assert.ok(!allows(take, connection));
});

test("an ipBlock matches the addresses in its range but not its exceptions", () => {
  const take = [
    policy({ ingress: [{ from: [{ ipBlock: { cidr: "10.1.0.0/16", except: ["10.1.2.0/24"] } }] }] }),
  ];
  const from = (address: string) => allows(take, { ...connection, from: { address } });
  assert.deepEqual(["10.1.1.1", "10.1.2.1", "10.2.0.1", "fd00::1"].map(from), [true, false, false, false]);
  assert.ok(!allows(take, { ...connection, from: "outside" }));
});

test("a host-network pod matches no peer, is not isolated, and reaches the pods of its own node", () => {
  const host = { ...client, hostNetwork: true, node: "one" };
  const from = [{ podSelector: {} }, { namespaceSelector: {} }, { ipBlock: { cidr: "10.0.0.0/24" } }];
  const take = [policy({ ingress: [{ from }] })];
  assert.ok(!allows(take, { from: host, to: { ...server, node: "two" }, port: 80 }));
  assert.ok(allows(take, { from: host, to: { ...server, node: "one" }, port: 80 }));
  const open = [policy({ policyTypes: ["Ingress", "Egress"], ingress: [{}] })];
  assert.ok(allows(open, { ...connection, from: host }));
  assert.ok(allows([policy({})], { from: stranger, to: host, port: 80 }));
});

test("what cannot be evaluated is an error", () => {
  const matchExpressions = [{ key: "app", operator: "Exists" }];
  for (const from of [{ ipBlock: { cidr: "0.0.0.0/0" } }, { podSelector: { matchExpressions } }])
    assert.throws(() => allows([policy({ ingress: [{ from: [from] }] })], connection), /cannot evaluate/);
});
