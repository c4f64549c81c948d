import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { backendFindings } from "../../../components/checks/backends";
import { cinder } from "../../../components/openstack/cinder/definition";
import { glance } from "../../../components/openstack/glance/definition";
import { neutron } from "../../../components/openstack/neutron/definition";
import { renderIni } from "../../../components/service/configuration";
import { goldenObjects } from "../../support/golden";

const facts = { cinder: cinder.backends, glance: glance.backends, neutron: neutron.backends };
const files = { cinder: "cinder.conf", glance: "glance-api.conf", neutron: "ml2_conf.ini" };

/** An API with these backends, beside a Job's copy of the file that has none. */
function objectsWith(service: string, backends: Record<string, any>, annotations = {}): any[] {
  const groups = Object.entries(backends).map(([entry, options]) => [entry.split(":")[0], options]);
  const text = renderIni({
    DEFAULT: { enabled_backends: Object.keys(backends).join(", ") },
    ...Object.fromEntries(groups),
  });
  const volumes = [{ emptyDir: {} }, { projected: { sources: [{ configMap: { name: "api" } }] } }];
  return [
    { kind: "ConfigMap", metadata: { name: "jobs" }, data: { [files[service]]: "[DEFAULT]\n" } },
    { kind: "ConfigMap", metadata: { name: "api" }, data: { [files[service]]: text } },
    {
      kind: "Deployment",
      metadata: { name: `${service}-api`, annotations },
      spec: { template: { spec: { volumes } } },
    },
  ];
}

/** @param usage the output of the query. Default: the API is down. */
function findings(service: string, running: any[], rendered: any[], usage?: string) {
  const kubectl = async ([verb]) => {
    if (verb === "get") return JSON.stringify({ items: running });
    if (usage === undefined) throw new Error("no pod is running");
    return usage;
  };
  return backendFindings(service, facts[service], rendered, kubectl);
}

async function refused(service: string, before: object, after: object, usage?: string) {
  const found = await findings(service, objectsWith(service, before), objectsWith(service, after), usage);
  return found.map(({ what }) => /(?:backend|store) (\S+),/.exec(what)![1]);
}

/** The value of the annotation, as a shell passes it to kubectl. */
const suggested = (remedy: string) =>
  execFileSync("sh", ["-c", `printf %s ${remedy.split("abandon=")[1]}`], { encoding: "utf8" });

const fast = { rbd_pool: "fast" };
const slow = { volume_group: "slow" };

test("a Cinder backend with volumes keeps its name and its pool", async () => {
  const usage = "None\t2\nfast\t7\nslow\t1\n";
  const after = (backends: object) => refused("cinder", { fast, slow, empty: {} }, backends, usage);
  assert.deepEqual(await after({ slow, fast: { ...fast, rbd_user: "other" } }), []);
  assert.deepEqual(await after({}), ["fast", "slow"]);
  assert.deepEqual(await after({ renamed: fast, slow }), ["fast"]);
  assert.deepEqual(await after({ fast: { rbd_pool: "other" }, slow: { volume_group: "other" } }), [
    "fast",
    "slow",
  ]);
});

test("a Cinder backend with volumes keeps its driver, in any module", async () => {
  const nfs = { volume_driver: "cinder.volume.drivers.nfs.NfsDriver" };
  const after = (volume_driver) => refused("cinder", { nas: nfs }, { nas: { volume_driver } }, "nas\t1\n");
  assert.deepEqual(await after("cinder_nfs.NfsDriver"), []);
  assert.deepEqual(await after("cinder.volume.drivers.pure.PureISCSIDriver"), ["nas"]);
});

/** A Cinder API with NFS backends, given their shares. */
function withShares(backends: Record<string, string[]>, annotations = {}): any[] {
  const groups = Object.keys(backends).map((name) => [
    name,
    { volume_driver: "cinder_nfs.NfsDriver", nfs_shares_config: `/etc/cinder/${name}.shares` },
  ]);
  const objects = objectsWith("cinder", Object.fromEntries(groups), annotations);
  for (const [name, shares] of Object.entries(backends))
    objects[1].data[`${name}.shares`] = `${shares.join("\n")}\n`;
  return objects;
}

test("an NFS share with volumes stays in its backend, under the same name", async () => {
  const running = withShares({ nas: ["10.0.0.9:/a", "10.0.0.9:/empty"] });
  const after = async (backends: Record<string, string[]>) =>
    (await findings("cinder", running, withShares(backends), "nas\t2\n10.0.0.9:/a\t2\n")).map(
      ({ what }) => what,
    );
  const lost = (what: string) => [
    `the update removes or replaces cinder's ${what}, which still has volumes (2)`,
  ];
  assert.deepEqual(await after({ nas: ["10.0.0.9:/new", "10.0.0.9:/a"] }), []);
  assert.deepEqual(await after({ nas: ["nas.example.org:/a"] }), lost("NFS share 10.0.0.9:/a"));
  assert.deepEqual(
    await after({ nas: ["10.0.0.9:/empty"], other: ["10.0.0.9:/a"] }),
    lost("NFS share 10.0.0.9:/a"),
  );
  assert.deepEqual(await after({}), lost("backend nas"));
});

test("one annotation abandons a backend with its shares, and a share of another backend", async () => {
  const before = { old: ["old:/a"], nas: ["[fd00::9]:/it's;$(here)", "nas:/b"] };
  const next = withShares({ nas: ["nas:/b"] });
  const remedies = (await findings("cinder", withShares(before), next)).map(({ remedy }) =>
    suggested(remedy),
  );
  assert.deepEqual(remedies, Array(2).fill(`old,${before.nas[0]}`));
  assert.deepEqual(
    await findings("cinder", withShares(before, { "genestack.io/abandon": remedies[0] }), next),
    [],
  );
});

test("Cinder's backup driver stays while it has backups", async () => {
  const withOptions = (DEFAULT: Record<string, string>) => {
    const objects = objectsWith("cinder", {});
    objects[1].data["cinder.conf"] = renderIni({ DEFAULT });
    return objects;
  };
  const running = withOptions({ backup_driver: "ceph.Driver", backup_ceph_pool: "old" });
  const after = async (options: Record<string, string>, usage = "None\t1\nceph.Driver\t3\n") =>
    (await findings("cinder", running, withOptions(options), usage)).map(({ what }) => what);
  const lost = [
    "the update removes or replaces cinder's backup driver ceph.Driver, which still has backups (3)",
  ];
  assert.deepEqual(await after({ backup_driver: "ceph.Driver", backup_ceph_pool: "new" }), []);
  assert.deepEqual(await after({ backup_driver: "s3.Driver" }), lost);
  assert.deepEqual(await after({}), lost);
  assert.deepEqual(await after({}, "posix.Driver\t3\n"), []);
});

test("a Glance store with images may be renamed, but not replaced", async () => {
  const file = { filesystem_store_datadir: "/images" };
  const before = { "local:file": file, "old:s3": { s3_store_bucket: "old" } };
  const after = (stores: object) => refused("glance", before, stores, "local\t3\nold\t1\n");
  assert.deepEqual(await after({ "renamed:file": file, "old:s3": { s3_store_bucket: "new" } }), []);
  assert.deepEqual(await after({ "local:rbd": {}, "new:s3": { s3_store_bucket: "new" } }), ["local", "old"]);
});

test("a Glance store on another server is not a renamed one", async () => {
  const bucket = (s3_store_host) => ({ s3_store_bucket: "images", s3_store_host });
  const stays = { "new:s3": bucket("https://b") };
  assert.deepEqual(await refused("glance", { "old:s3": bucket("https://a"), ...stays }, stays, "old\t1\n"), [
    "old",
  ]);

  const pool = (name, monitor) => {
    const options = { rbd_store_pool: "images", rbd_store_ceph_conf: `/etc/glance/${name}.ceph` };
    const objects = objectsWith("glance", { [`${name}:rbd`]: options });
    objects[1].data[`${name}.ceph`] = `[global]\nmon_host = ${monitor}\n`;
    return objects;
  };
  const count = async (next) => (await findings("glance", pool("old", "a"), next, "old\t1\n")).length;
  assert.equal(await count(pool("new", "b")), 1);
  assert.equal(await count(pool("new", "a")), 0);
  assert.equal(await count(pool("old", "b")), 0);
});

test("a provider network with networks stays, as a flat or a VLAN network", async () => {
  const withOptions = (flat_networks: string, network_vlan_ranges: string) => {
    const objects = objectsWith("neutron", {});
    objects[1].data["ml2_conf.ini"] = renderIni({
      ml2_type_flat: { flat_networks },
      ml2_type_vlan: { network_vlan_ranges },
    });
    return objects;
  };
  const running = withOptions("public,unused", "public:1:9,tenants:100:200");
  const after = async (flat: string, vlan: string) =>
    (await findings("neutron", running, withOptions(flat, vlan), "None\t9\npublic\t1\ntenants\t4\n")).map(
      ({ what }) => what,
    );
  assert.deepEqual(await after("public", "tenants:100:300"), []);
  assert.deepEqual(await after("renamed", ""), [
    "the update removes or replaces neutron's provider network public, which still has networks (1)",
    "the update removes or replaces neutron's provider network tenants, which still has networks (4)",
  ]);
});

test("while the API is down, only a removal is refused", async () => {
  assert.deepEqual(await refused("cinder", { fast }, { fast, slow }), []);
  assert.deepEqual(await refused("cinder", { fast, slow }, { fast }), ["slow"]);
  assert.deepEqual(await findings("cinder", [], objectsWith("cinder", { fast })), []);
});

test("the annotation that the error suggests lets the update pass", async () => {
  const key = "genestack.io/abandon";
  const withAnnotation = (value: string) =>
    findings("cinder", objectsWith("cinder", { fast, slow }, { [key]: value }), objectsWith("cinder", {}));
  const [{ what, remedy }, ...others] = await withAnnotation("fast");
  assert.match(what, /backend slow, whose volumes cannot be counted \(no pod is running\)$/);
  assert.deepEqual(others, []);
  assert.deepEqual(await withAnnotation(suggested(remedy)), []);
});

test("the backends of aio are found in its rendered objects", async () => {
  const aio = goldenObjects("aio");
  const removed = async (service: string, rendered: any[]) =>
    (await findings(service, aio, rendered)).map(({ what }) => /'s (.*?),/.exec(what)![1]);
  for (const service of Object.keys(facts)) assert.deepEqual(await removed(service, aio), []);
  assert.deepEqual(await removed("glance", []), ["store file"]);
  assert.deepEqual(await removed("neutron", []), [
    "provider network physnet1",
    "network type geneve",
    "network type vlan",
    "network type flat",
  ]);
  const backups = "backup driver cinder.backup.drivers.posix.PosixBackupDriver";
  assert.deepEqual(await removed("cinder", []), ["backend files", backups]);
  assert.deepEqual(await removed("cinder", withShares({ files: ["nas:/a"] })), [
    "NFS share files:/volumes",
    backups,
  ]);
});
