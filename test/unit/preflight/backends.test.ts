import assert from "node:assert/strict";
import { test } from "node:test";
import { backendFacts } from "../../../components/openstack/cinder/backends";
import { storeFacts } from "../../../components/openstack/glance/stores";
import { neutron } from "../../../components/openstack/neutron/definition";
import { backendFindings } from "../../../components/preflight/backends";
import { renderIni } from "../../../components/service/configuration";
import { goldenObjects } from "../../support/golden";

const facts = { cinder: backendFacts, glance: storeFacts, neutron: neutron.backends };

/** An API with these backends, beside a Job's copy of the file that has none. */
function objectsWith(service: string, backends: Record<string, any>, annotations = {}): any[] {
  const groups = Object.entries(backends).map(([entry, options]) => [entry.split(":")[0], options]);
  const text = renderIni({
    DEFAULT: { enabled_backends: Object.keys(backends).join(", ") },
    ...Object.fromEntries(groups),
  });
  const volumes = [{ emptyDir: {} }, { projected: { sources: [{ configMap: { name: "api" } }] } }];
  return [
    { kind: "ConfigMap", metadata: { name: "jobs" }, data: { [facts[service].file]: "[DEFAULT]\n" } },
    { kind: "ConfigMap", metadata: { name: "api" }, data: { [facts[service].file]: text } },
    {
      kind: "Deployment",
      metadata: { name: `${service}-api`, annotations },
      spec: { template: { spec: { volumes } } },
    },
  ];
}

/** @param usage the output of the query. Default: the API is down. */
function findings(service: string, running: any[], rendered: any[], usage?: string) {
  const kubectl = async (verb: string) => {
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

test("a Glance store with images may be renamed, but not replaced", async () => {
  const file = { filesystem_store_datadir: "/images" };
  const before = { "local:file": file, "old:s3": { s3_store_bucket: "old" } };
  const after = (stores: object) => refused("glance", before, stores, "local\t3\nold\t1\n");
  assert.deepEqual(await after({ "renamed:file": file, "old:s3": { s3_store_bucket: "new" } }), []);
  assert.deepEqual(await after({ "local:rbd": {}, "new:s3": { s3_store_bucket: "new" } }), ["local", "old"]);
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
  assert.match(what, /backend slow, and cinder-api cannot count its volumes \(no pod is running\)$/);
  assert.deepEqual(others, []);
  assert.deepEqual(await withAnnotation(remedy.split(`${key}=`)[1]!), []);
});

test("the backends of aio are found in its rendered objects", async () => {
  const aio = goldenObjects("aio");
  for (const service of Object.keys(facts)) {
    assert.deepEqual(await findings(service, aio, aio), []);
    assert.equal((await findings(service, aio, objectsWith(service, {}))).length, 1);
  }
});
