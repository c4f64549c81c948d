import assert from "node:assert/strict";
import { test } from "node:test";
import { magnum } from "../../../components/openstack/magnum";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const surroundings = around({ publicUrl: "https://magnum.cloud.example.org" });
const keystone = surroundings.keystone!;
const conductorWith = (managementCluster?: string) =>
  serviceValues(magnum({ region: "RegionOne", keystone, managementCluster }), surroundings).workloads
    .conductor!;

test("Only the conductor sees how the management cluster is reached", () => {
  const { env, volumes } = conductorWith("capi");
  assert.deepEqual(volumes!["management-cluster"], { path: "/etc/management-cluster", secret: "capi" });
  assert.ok(env!.some(({ name }) => name === "KUBECONFIG"));
  assert.ok(!JSON.stringify(conductorWith()).includes("management-cluster"));
});

const valuesWith = (args: Partial<Parameters<typeof magnum>[0]>) =>
  serviceValues(magnum({ region: "RegionOne", keystone, ...args }), surroundings);

test("The conductor mounts only ca.crt of the gateway's Secret, and the API nothing", () => {
  const { files, workloads } = valuesWith({ gatewayCa: { secret: "tls", optional: true } });
  assert.match(files["magnum.conf"]!, /^\[drivers\]\nopenstack_ca_file = \/etc\/gateway-ca\/ca\.crt$/m);
  const { volumes, env } = workloads.conductor!;
  assert.deepEqual(volumes!["gateway-ca"], {
    path: "/etc/gateway-ca",
    secret: "tls",
    keys: ["ca.crt"],
    optional: true,
  });
  assert.deepEqual(env!.at(-1), { name: "OPTIONAL_CA_FILE", value: "/etc/gateway-ca/ca.crt" });
  assert.equal(workloads.api!.volumes!["gateway-ca"], undefined);
});

test("A CA from the settings is a file beside magnum.conf, and a public CA sets nothing", () => {
  const { files, workloads } = valuesWith({ gatewayCa: { pem: "PEM" } });
  assert.match(files["magnum.conf"]!, /^openstack_ca_file = \/etc\/magnum\/gateway-ca\.crt$/m);
  assert.equal(files["gateway-ca.crt"], "PEM");
  assert.ok(workloads.conductor!.volumes!.config!.files!.includes("gateway-ca.crt"));
  assert.doesNotMatch(valuesWith({}).files["magnum.conf"]!, /openstack_ca_file/);
});

test("The conductor is told Octavia's provider, if there is one", () => {
  const provider = (octaviaProvider?: "ovn") =>
    valuesWith({ octaviaProvider }).workloads.conductor!.env!.find(({ name }) => name === "OCTAVIA_PROVIDER");
  assert.deepEqual(provider("ovn"), { name: "OCTAVIA_PROVIDER", value: "ovn" });
  assert.equal(provider(), undefined);
});

test("2026.2 gets none of the Heat driver's options, which it has removed", () => {
  const removed = /\[trust\]|\[heat_client\]|OS_TRUST__/;
  assert.match(JSON.stringify(valuesWith({ release: "2026.1" })), removed);
  assert.doesNotMatch(JSON.stringify(valuesWith({ release: "2026.2" })), removed);
});
