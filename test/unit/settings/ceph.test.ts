import assert from "node:assert/strict";
import { test } from "node:test";
import { usedPools } from "../../../components/ceph/pools";
import { keyringFindings } from "../../../components/checks/ceph";
import { backendsOf } from "../../../components/openstack/cinder/settings";
import { storesOf } from "../../../components/openstack/glance/stores";
import { poolVariable } from "../../../components/openstack/nova/ceph";
import { instanceDiskFindings } from "../../../components/openstack/nova/instance-disks";
import { keystoneOptions } from "../../../local/ceph/gateway";
import { specOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { textOf } from "../../support/manual";

const monitors = ["10.0.0.1", "v2:[fd00::1]:3300", "mon.example.org:6789"];
const read = (ceph: object, others = {}) =>
  cloudSettings({ footprint: "aio", domain: "cloud.example.org", ceph, ...others });

test("Ceph becomes the default store and backend, and the existing ones stay", () => {
  const settings = read({ monitors });
  assert.deepEqual(Object.keys(storesOf(settings)), ["ceph", "file"]);
  assert.deepEqual(Object.keys(backendsOf(specOf(settings))), ["ceph", "files"]);
});

test("The UUID of the libvirt secret, which attachments store, does not change", () =>
  assert.equal(
    (backendsOf(specOf(read({ monitors }))).ceph as any).secretUuid,
    "865dfc69-a06e-4e40-8703-4091eb24497c",
  ));

test("Only the pools that a service uses are checked", () => {
  const others = { cinder: { backup: { type: "none" } }, nova: { compute: { driver: "fake" } } };
  const pools = usedPools(specOf(read({ monitors, images: { enabled: false } }, others)));
  assert.deepEqual(
    pools.map(({ pool }) => pool),
    ["volumes"],
  );
});

test("Mistakes are refused", () => {
  assert.throws(() => read({ images: { pool: "a" } }), /monitors: is missing/);
  for (const monitor of ["10.0.0.1,10.0.0.2", "10.0.0.1:1234", "a\nkey = b", ""])
    assert.throws(() => read({ monitors: [monitor] }), /must be one monitor/);
  assert.throws(() => read({ monitors, images: { user: "client.glance" } }), /without the prefix/);
  assert.throws(() => read({ objectStorage: { url: "https://example.org/swift/v1" } }), /without a path/);
  assert.throws(
    () => read({ monitors }, { glance: { stores: { ceph: { type: "file" } } } }),
    /declares it too/,
  );
  assert.throws(() => read({}, { glance: { stores: {} } }), /at least one store/);
});

test("A Secret must hold exactly its user's keyring, which no finding shows", async () => {
  const findings = async (keyring: string) =>
    JSON.stringify(
      await keyringFindings(read({ monitors }, { services: ["keystone", "glance"] }), async () =>
        btoa(keyring),
      ),
    );
  const own = "[client.glance]\r\n\tkey = hidden\r\n";
  assert.equal(await findings(own), "[]");
  assert.match(await findings(""), /is missing/);
  for (const keyring of ["hidden", `[client.admin]\nkey = hidden\n${own}`]) {
    assert.match(await findings(keyring), /must hold the keyring of client.glance/);
    assert.doesNotMatch(await findings(keyring), /hidden/);
  }
});

test("Instance disks change their backend only if Nova confirms that there are none", async () => {
  const refusals = async (pool: string | undefined, ceph: object, answer = async () => "an-instance") => {
    const containers = [{ env: pool ? [{ name: poolVariable, value: pool }] : [] }];
    const daemonSets: any[] = ["nova-compute", "nova-libvirt"].map((name) => ({
      metadata: { name, namespace: "openstack" },
      spec: { template: { spec: { containers } } },
    }));
    return (await instanceDiskFindings(specOf(read(ceph)), daemonSets, answer)).length;
  };
  assert.equal(await refusals(undefined, {}), 0);
  assert.equal(await refusals("vms", { monitors }), 0);
  assert.equal(await refusals(undefined, { monitors }), 1);
  assert.equal(await refusals("vms", {}), 1);
  assert.equal(await refusals("other", { monitors }), 1);
  assert.equal(await refusals("vms", {}, async () => "\n"), 0);
  assert.equal(await refusals("vms", {}, () => Promise.reject(new Error("down"))), 1);
});

test("The manual lists the options with which RADOS Gateway is tested", () => {
  for (const [name, value] of Object.entries(keystoneOptions))
    assert.ok(textOf("docs/configure/ceph.md").includes(`\n${name} = ${value}\n`), name);
});
