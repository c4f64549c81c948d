import assert from "node:assert/strict";
import { test } from "node:test";
import { withStubs } from "./stubs";

const mark = "genestack:managed";

/** Plans one kind against APIs that answer with these collections. Returns the steps and the refusals. */
async function plan(kind: string, declared: object, collections: object): Promise<string[]> {
  const code = `
import copy, declared_kind, declared_${kind.toLowerCase()} as module
declared, collections = json.loads(${JSON.stringify(JSON.stringify([declared, collections]))})
class Api:
    def list(self, path, key, **query):
        items = copy.deepcopy(collections.get(key, []))
        return [item for item in items if all(item.get(name, value) == value for name, value in query.items())]
    def get(self, path, **query):
        key = path.removeprefix("/").removeprefix("os-")
        return {key: self.list(path, key, **query)}
plan = declared_kind.Plan()
module.${kind}(MagicMock(project_id="admin", network=Api(), compute=Api(), image=Api()), plan).compare(declared)
print(json.dumps([title for title, _ in plan.steps] + plan.refusals))`;
  return (await withStubs(["keystoneauth1.session"], code)) as string[];
}

const owned = { description: mark, project_id: "admin" };
const network = {
  ...owned,
  id: "n",
  name: "old",
  "provider:physical_network": "physnet1",
  "provider:network_type": "flat",
  "provider:segmentation_id": null,
};

test("A network with only Neutron's own port is deleted, which frees its segment", async () => {
  const renamed = { new: { physicalNetwork: "physnet1", external: true, shared: false, subnets: {} } };
  const withPort = (device_owner: string) =>
    plan("Networks", renamed, { networks: [network], ports: [{ device_owner }] });
  assert.deepEqual(await withPort("network:distributed"), ["delete network old", "create network new"]);
  assert.match(
    (await withPort("network:floatingip")).join(),
    /^network new: the network old has its physical network/,
  );
});

test("A network is kept if it, or one of its subnets, was created by somebody else", async () => {
  for (const other of [{ description: "" }, { project_id: "tenant" }]) {
    assert.deepEqual(await plan("Networks", {}, { networks: [{ ...network, ...other }] }), []);
    const subnets = [{ ...owned, allocation_pools: [], ...other }];
    assert.deepEqual(await plan("Networks", {}, { networks: [network], subnets }), []);
  }
});

test("A host with instances joins an aggregate only if its availability zone stays the same", async () => {
  const cloud = { services: [{ host: "a", zone: "az1" }], servers: [{ host: "a" }] };
  const join = async (availabilityZone?: string) =>
    (await plan("Aggregates", { rack: { availabilityZone, hosts: ["a"], metadata: {} } }, cloud))[0]!;
  assert.equal(await join(), "create aggregate rack");
  assert.equal(await join("az1"), "create aggregate rack");
  assert.match(await join("az2"), /a has instances/);
});

test("An aggregate's availability zone cannot be unset", async () => {
  const aggregates = [{ name: "rack", availability_zone: "az1", hosts: [], metadata: { [mark]: "true" } }];
  const steps = await plan("Aggregates", { rack: { metadata: {} } }, { aggregates });
  assert.match(steps.join(), /^aggregate rack: Nova cannot unset its availability zone; fix: /);
});

test("An undeclared volume type that Cinder refuses to delete is kept, and the run continues", async () => {
  const code = `
import contextlib, io, cloud_apis, declared_kind, declared_volume_types
def outcome(status):
    cloud, plan = MagicMock(), declared_kind.Plan()
    cloud.volume.list.return_value = [{"id": "t", "name": "old", "description": "", "extra_specs": {"${mark}": "true"}}]
    cloud.volume.get.return_value = {"volumes": []}
    cloud.volume.delete.side_effect = cloud_apis.ApiError(status, "refused")
    declared_volume_types.VolumeTypes(cloud, plan).compare({})
    with contextlib.suppress(cloud_apis.ApiError), contextlib.redirect_stdout(io.StringIO()) as output:
        plan.steps[0][1]()
        return output.getvalue().strip()
print(json.dumps([outcome(400), outcome(500)]))`;
  assert.deepEqual(await withStubs(["keystoneauth1.session"], code), [
    "it is in use, so it was kept: refused",
    null,
  ]);
});

test("A new checksum is uploaded before the old image is retired, and a revert brings the hidden one back", async () => {
  const image = (id: string, os_hidden: boolean) => ({
    id,
    name: "a",
    tags: [mark],
    status: "active",
    os_hidden,
    genestack_checksum: id,
  });
  const images = [image("current", false), image("earlier", true)];
  const declare = (checksum: string) =>
    plan(
      "Images",
      { a: { url: "", checksum, visibility: "public", minDisk: 0, minRam: 0, properties: {} } },
      { images },
    );
  assert.deepEqual(await declare("next"), [
    "upload image a",
    "retire image a (current)",
    "retire image a (earlier)",
  ]);
  assert.deepEqual(await declare("earlier"), ["update image a", "retire image a (current)"]);
});

test("A download with another checksum is refused, and the error has the actual one", async () => {
  const code = `
import pathlib, image_download
try:
    image_download.download("data:,abc", "sha256:00", pathlib.Path("/dev/null"))
except image_download.Refused as error:
    print(json.dumps(str(error)))`;
  assert.match(String(await withStubs(["keystoneauth1.session"], code)), /has the checksum sha256:ba7816bf/);
});

/** Creates a resource with an API that fails at this path. Returns the bodies of the earlier requests. */
async function createUntil(failing: string, module: string, kind: string, wanted: object): Promise<any[]> {
  const code = `
import contextlib, cloud_apis, ${module}
bodies = []
class Api(cloud_apis.Api):
    def request(self, method, path, json):
        if path.endswith("${failing}"):
            raise ConnectionError()
        bodies.append(json)
        return MagicMock(json=lambda: {key: {"id": 1, "availability_zone": None, **json[key]} for key in json})
api = Api(None, "")
with contextlib.suppress(ConnectionError):
    ${module}.${kind}(MagicMock(compute=api, volume=api), None).create(json.loads('${JSON.stringify(wanted)}'))
print(json.dumps(bodies))`;
  return (await withStubs(["keystoneauth1.session"], code)) as any[];
}

test("Users cannot choose an encrypted volume type before it has its encryption", async () => {
  const wanted = { name: "luks", backend: "ceph", description: "", encrypted: true, extra_specs: {} };
  const [{ volume_type }, ...later] = await createUntil(
    "/encryption",
    "declared_volume_types",
    "VolumeTypes",
    wanted,
  );
  assert.equal(volume_type["os-volume-type-access:is_public"], false);
  assert.deepEqual(later, []);
});

test("An aggregate whose creation was interrupted does not block the next run", async () => {
  const wanted = { name: "rack", availability_zone: "az1", metadata: {} };
  const [{ aggregate }] = await createUntil("/action", "declared_aggregates", "Aggregates", wanted);
  const aggregates = [{ ...aggregate, availability_zone: null, hosts: [], metadata: {} }];
  const steps = await plan("Aggregates", { rack: { availabilityZone: "az1", metadata: {} } }, { aggregates });
  assert.deepEqual(steps.slice(0, 2), [`delete aggregate ${aggregate.name}`, "create aggregate rack"]);
});

test("The extra specs of a volume type cannot change while it has volumes", async () => {
  const code = `
import declared_kind, declared_volume_types
def outcome(volumes):
    cloud, plan = MagicMock(), declared_kind.Plan()
    specs = {"${mark}": "true", "volume_backend_name": "ceph", "multiattach": "<is> True"}
    cloud.volume.list.return_value = [{"id": "t", "name": "ssd", "description": "", "extra_specs": specs}]
    cloud.volume.get = lambda path, **_: {"volumes": volumes} if path == "/volumes" else {}
    declared = {"backend": "ceph", "description": "", "encrypted": False, "extraSpecs": {}}
    declared_volume_types.VolumeTypes(cloud, plan).compare({"ssd": declared})
    return [title for title, _ in plan.steps] + plan.refusals
print(json.dumps(outcome([]) + outcome([{}])))`;
  const [unused, used] = (await withStubs(["keystoneauth1.session"], code)) as string[];
  assert.equal(unused, "update volume type ssd");
  assert.match(
    used!,
    /extra specs cannot change; fix: declare them as they are, {"multiattach": "<is> True"}/,
  );
});

test("A quota below its usage is forced, or refused in the plan for Cinder", async () => {
  const code = `
import declared_kind, declared_projects
cloud, plan = MagicMock(), declared_kind.Plan()
cloud.identity.get.return_value = {"projects": [{"id": "p", "name": "lab", "description": "", "tags": ["${mark}"]}]}
cloud.compute.get.return_value = {"quota_set": {"cores": 400}}
usage = {"in_use": 9, "reserved": 2}
cloud.volume.get.return_value = {"quota_set": {"volumes": usage, "snapshots": usage, "gigabytes": usage}}
quotas = {"compute": {"cores": 200}, "volume": {"volumes": 10, "snapshots": -1, "gigabytes": 11}}
declared_projects.Projects(cloud, plan).compare({"lab": {"description": "", "quotas": quotas}})
plan.steps[0][1]()
print(json.dumps([plan.refusals, cloud.compute.put.call_args.args[1], cloud.identity.request.called]))`;
  assert.deepEqual(await withStubs(["keystoneauth1.session"], code), [
    ["project lab: its volume quota volumes is below the 11 in use; fix: raise it, or free some first"],
    { quota_set: { cores: 200, force: true } },
    false,
  ]);
});
