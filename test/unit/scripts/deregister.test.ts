import assert from "node:assert/strict";
import { test } from "node:test";
import { fresh, type Identity, runProgram } from "./identity";
import { skip } from "./python";

/** What is registered: a service of this cloud at each of its workloads, and others. */
const entries: [name: string, url: string][] = [
  ["glance", "http://glance-api.openstack.svc:9292"],
  ["heat", "http://heat-api.openstack.svc:8004/v1/%(project_id)s"],
  ["heat-cfn", "http://heat-cfn.openstack.svc:8000/v1"],
  ["elsewhere", "http://glance-api.images.svc:9292"],
  ["swift", "https://objects.example.org/v1"],
];

const before: Identity = {
  ...fresh,
  domain: [{ id: "domain-0", name: "service" }],
  user: [
    ...fresh.user,
    ...["glance", "heat"].map((name) => ({
      id: `user-${name}`,
      name,
      password: "",
      enabled: true,
      domain_id: "domain-0",
    })),
    { id: "user-of-people", name: "heat", password: "", domain_id: "default" },
  ],
  service: entries.map(([name]) => ({ id: name, name, type: name })),
  endpoint: entries.map(([name, url]) => ({
    ...{ id: `of-${name}`, service_id: name, interface: "internal", region_id: "RegionOne", url },
  })),
};

const deregister = (...stay: string[]) => deregisterFrom(before, "RegionOne", ...stay);

async function deregisterFrom(catalogue: Identity, region: string, ...stay: string[]) {
  const args = ["deregister.py", region, "openstack", "service", ...stay] as [string, ...string[]];
  const { code, stderr, identity } = await runProgram(catalogue, args, {});
  assert.equal(code, 0, stderr);
  return identity.changes;
}

/** Endpoints of a service in a region, the internal one and the public one. */
const endpointsOf = (service: string, region: string, url: string): Identity["endpoint"] =>
  ["internal", "public"].map((at) => ({
    ...{ id: `${service}-${at}-${region}`, service_id: service, interface: at, region_id: region },
    url: at === "internal" ? url : `https://${service}.example.org`,
  }));

test("what is deployed stays", { skip }, async () => {
  assert.deepEqual(await deregister("keystone", "glance", "heat"), []);
});

test(
  "a service that is gone leaves the catalogue with all its entries, and its user is disabled",
  { skip },
  async () => {
    assert.deepEqual(await deregister("keystone", "glance"), [
      "update user user-heat enabled",
      "delete service heat",
      "delete service heat-cfn",
    ]);
  },
);

test("services of other namespaces and of other people stay whatever is deployed", { skip }, async () => {
  const changes = await deregister("keystone");
  assert.deepEqual(
    changes.filter((change) => /elsewhere|swift/.test(change)),
    [],
  );
});

test(
  "a region that the cloud has left loses its endpoints, once they are in the new one",
  { skip },
  async () => {
    const glance = "http://glance-api.openstack.svc:9292";
    const swift = "https://objects.example.org/v1";
    const left: Identity = {
      ...before,
      endpoint: [
        ...endpointsOf("glance", "RegionOne", glance),
        ...endpointsOf("heat", "RegionOne", "http://heat-api.openstack.svc:8004/v1"),
        ...endpointsOf("swift", "RegionOne", swift),
      ],
    };
    const services = ["keystone", "glance", "heat"];
    assert.deepEqual(await deregisterFrom(left, "dfw", ...services), []);
    left.endpoint.push(...endpointsOf("glance", "dfw", glance));
    assert.deepEqual(await deregisterFrom(left, "dfw", ...services), [
      "delete endpoint glance-internal-RegionOne",
      "delete endpoint glance-public-RegionOne",
    ]);
  },
);

test("a service that others have elsewhere stays theirs when it goes here", { skip }, async () => {
  const shared: Identity = {
    ...before,
    endpoint: [
      ...endpointsOf("heat", "RegionOne", "http://heat-api.openstack.svc:8004/v1"),
      ...endpointsOf("heat", "RegionTwo", "https://heat.example.org/v1"),
    ],
  };
  assert.deepEqual(await deregisterFrom(shared, "RegionOne", "keystone"), [
    "delete endpoint heat-internal-RegionOne",
    "delete endpoint heat-public-RegionOne",
  ]);
});

test("Object storage loses its endpoints only in the regions of this cloud", { skip }, async () => {
  const keystone = (region: string) =>
    endpointsOf("keystone", region, "http://keystone-api.openstack.svc:5000");
  const swift = (region: string) => endpointsOf("swift", region, "https://objects.example.org/v1");
  const renamed: Identity = {
    ...before,
    service: [
      { id: "keystone", name: "keystone", type: "identity" },
      { id: "swift", name: "swift", type: "object-store", description: "genestack:ceph-rgw" },
    ],
    endpoint: [...["old", "new"].flatMap(keystone), ...["old", "new", "foreign"].flatMap(swift)],
  };
  const deleted = async (...deployed: string[]) =>
    (await deregisterFrom(renamed, "new", ...deployed)).filter((change) => !change.includes("-internal-"));
  const [oldSwift, newSwift, oldKeystone] = [
    "swift-public-old",
    "swift-public-new",
    "keystone-public-old",
  ].map((id) => `delete endpoint ${id}`);
  assert.deepEqual(await deleted("keystone", "ceph-rgw"), [oldSwift, oldKeystone]);
  assert.deepEqual(await deleted("keystone"), [oldSwift, newSwift, oldKeystone]);
});
