import assert from "node:assert/strict";
import { test } from "node:test";
import { glance } from "../../../components/openstack/glance";
import { openStoreWarnings } from "../../../components/openstack/glance/egress";
import { type ImageStore, imageStore, type ImageStores } from "../../../components/openstack/glance/stores";
import type { Configuration, Groups } from "../../../components/service/configuration";

type Args = Parameters<typeof glance>[0];

const describe = (stores: ImageStores, more: Partial<Args> = {}): ReturnType<typeof glance> =>
  glance({
    region: "RegionOne",
    publicUrl: "https://image.cloud.example.org",
    storage: { size: "10Gi", accessMode: "ReadWriteMany" },
    stores,
    ...more,
  });

const s3At = (endpoint: string, cidrs?: string[]): ImageStore => ({
  type: "s3",
  endpoint,
  bucket: "images",
  secret: "s3",
  cidrs,
});
const s3 = s3At("https://s3.example.org");
const swift = { type: "swift", container: "glance", secret: "swift" } satisfies ImageStore;
const rbd: ImageStore = {
  type: "rbd",
  pool: "images",
  user: "glance",
  secret: "ceph",
  monitors: ["10.0.0.1"],
};
const defaults = (options: Groups[string]): Configuration => ({ "glance-api.conf": { DEFAULT: options } });

test("direct_url is shown with Ceph unless a location contains credentials", () => {
  const shown = (stores: ImageStores, unchecked?: Configuration): boolean =>
    describe(stores, { unchecked }).config["glance-api.conf"].DEFAULT.show_image_direct_url;
  assert.equal(shown({ rbd, swift }), true);
  assert.equal(shown({ rbd, s3 }), false);
  assert.equal(shown({ s3, rbd }), false);
  for (const enabled_backends of [{ rbd: "rbd", old: "s3" }, "rbd:rbd, old:swift", ["rbd:rbd", "old:vmware"]])
    assert.equal(shown({ rbd }, defaults({ enabled_backends })), false, JSON.stringify(enabled_backends));
});

test("Options that show locations are refused with an S3 store", () => {
  for (const option of ["show_image_direct_url", "show_multiple_locations"]) {
    const refusal = new RegExp(`store "s3" contains .*fix: remove ${option}`, "s");
    const config = defaults({ [option]: true }) as Args["config"];
    assert.throws(() => describe({ s3 }, { config }), refusal);
    for (const value of [true, "True", "yes", 1])
      assert.throws(() => describe({ rbd, s3 }, { unchecked: defaults({ [option]: value }) }), refusal);
    describe({ s3 }, { unchecked: defaults({ [option]: "false" }) });
    describe({ rbd, swift }, { config });
  }
});

test("A policy that opens the locations API to users is refused with an S3 store", () => {
  const withRule = (stores: ImageStores, rule: string) =>
    describe(stores, { policies: { fetch_image_location: rule } });
  for (const rule of ["", "@", "role:member", "role:service or role:reader", "not role:admin"])
    assert.throws(() => withRule({ s3 }, rule), /fetch_image_location could show credentials/, rule);
  for (const rule of ["!", "(rule:service_api or role:admin)"]) withRule({ s3 }, rule);
  withRule({ rbd }, "role:member");
});

test("An S3 store's port opens only to the address or namespace in its endpoint", () => {
  const egress = (endpoint: string) => describe({ s3: s3At(endpoint) }).egress;
  assert.deepEqual(egress("http://172.30.0.1:9000"), [{ port: 9000, cidrs: ["172.30.0.1/32"] }]);
  assert.deepEqual(egress("https://[fd00::1]"), [{ port: 443, cidrs: ["fd00::1/128"] }]);
  for (const host of ["rgw.rook-ceph.svc", "rgw.rook-ceph.svc.cluster.local"])
    assert.deepEqual(egress(`http://${host}:8080`), [{ port: 8080, namespace: "rook-ceph" }]);
  assert.deepEqual(egress("https://s3.eu.svc.example.org"), [443]);
});

test("cidrs wins over the endpoint, and limits all ports of Swift", () => {
  const cidrs = ["10.1.0.0/24"];
  assert.deepEqual(describe({ s3: s3At("https://10.0.0.1", cidrs) }).egress, [{ port: 443, cidrs }]);
  assert.deepEqual(
    describe({ swift: { ...swift, cidrs } }).egress,
    [80, 443, 8080].map((port) => ({ port, cidrs })),
  );
  assert.equal(imageStore.safeParse({ ...swift, cidrs }).success, true);
  assert.equal(imageStore.safeParse({ ...swift, cidrs: ["10.1.0.1"] }).success, false);
});

test("A Swift store also reaches the port of the cloud's RADOS Gateway", () => {
  const objectStorage = "http://10.1.0.9:7480";
  assert.deepEqual(describe({ swift }, { objectStorage }).egress, [80, 443, 8080, 7480]);
  assert.deepEqual(describe({ s3 }, { objectStorage }).egress, [443]);
});

test("A store on the Internet opens no private address", () => {
  const { egress, web } = describe({ s3: s3At("https://s3.example.org:9000", []) });
  assert.deepEqual([egress, web.ports], [[], [80, 443, 9000]]);
});

test("A store of unknown address stays reachable, with a warning while web-download is enabled", () => {
  assert.deepEqual(describe({ s3, swift }).egress, [443, 80, 8080]);
  const warnings = openStoreWarnings({ s3, swift, rbd, near: s3At("https://10.0.0.1") }, {});
  assert.equal(warnings.length, 2);
  assert.match(warnings[0]!, /TCP 443 to every address.*genestack:glance\.stores\.s3\.cidrs/);
  assert.deepEqual(openStoreWarnings({ s3 }, { DEFAULT: { enabled_import_methods: ["glance-direct"] } }), []);
});

test("Only webServers enables web-download, even if it is empty", () => {
  const methods = (more: Partial<Args>) =>
    describe({ s3 }, more).config["glance-api.conf"].DEFAULT.enabled_import_methods;
  assert.deepEqual(methods({}), ["glance-direct", "copy-image"]);
  assert.deepEqual(methods({ webServers: [] }), ["glance-direct", "web-download", "copy-image"]);
});
