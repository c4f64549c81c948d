import assert from "node:assert/strict";
import { test } from "node:test";
import { zaqar } from "../../../components/openstack/zaqar";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around({ release: "2025.1", proxyImage: "haproxy" });
const args = { ...surroundings, valkeyImage: "valkey", database: surroundings.database! };
const { workloads, files } = serviceValues(zaqar(args), surroundings);

test("Nobody but Zaqar reaches the messages, and nobody without a token reaches Zaqar", () => {
  assert.deepEqual(workloads.store!.clients, ["zaqar"]);
  assert.match(files["zaqar.conf"]!, /auth_strategy = keystone/);
});

test("The store keeps its volume, and speaks for itself even where services speak TLS", () => {
  const internalTls = { certificate: "zaqar-tls", trust: { services: "trust", database: "trust" } };
  const { store, api } = serviceValues(zaqar({ ...args, internalTls }), {
    ...surroundings,
    internalTls,
  }).workloads;
  assert.equal(store!.volumes!.messages!.perPod!.size, "2Gi");
  assert.equal(store!.proxy, undefined);
  assert.ok(api!.proxy!.certificate);
});

test("Passwords are in variables, from which a file in memory is made", () => {
  const secrets = workloads.api!.env!.filter((variable) => "secret" in variable).map(({ name }) => name);
  assert.ok(secrets.includes("DATABASE_PASSWORD") && secrets.includes("STORE_PASSWORD"));
  assert.deepEqual(workloads.api!.command.slice(0, 2), ["sh", "/programs/zaqar.sh"]);
});

test("Where Zaqar runs more than once it asks three sentinels for its store, and else the one server", () => {
  const urlOf = ({ api }: typeof workloads) =>
    JSON.stringify(api!.env!.find(({ name }) => name === "STORE_URL"));
  assert.deepEqual([workloads.store!.replicas, workloads.sentinel!.replicas], [3, 3]);
  assert.match(urlOf(workloads), /@(zaqar-sentinel-\d\.openstack\.svc:26379,?){3}\?.*master=primary/);
  const small = serviceValues(zaqar({ ...args, replicas: { min: 1, max: 3 } }), surroundings).workloads;
  assert.deepEqual([small.store!.replicas, small.sentinel], [1, undefined]);
  assert.match(urlOf(small), /@zaqar-store-0\.openstack\.svc:6379\?socket_timeout=5"/);
});
