import assert from "node:assert/strict";
import { test } from "node:test";
import { type Overlay, previewFromNothing, previewSteps, objectsOf } from "../support/preview";

/** What the preview of stack aio says to settings that are wrong. */
async function refusal(overlay: Overlay): Promise<string> {
  const result = await previewFromNothing("aio", [], overlay);
  assert.notEqual(result.code, 0, "the preview accepted it");
  return result.stdout + result.stderr;
}

const glanceConfig = (groups: object): Overlay => ({
  "genestack:glance": { config: { "glance-api.conf": groups } },
});
const patched = (service: string, file: string, text: string): Overlay => ({
  [`genestack:${service}`]: {
    patches: [{ target: { kind: "ConfigMap", name: `${service}-.*` }, patch: { data: { [file]: text } } }],
  },
});

const cases: [string, Overlay, RegExp][] = [
  ["A misspelt key", { "genestack:glanse": {} }, /genestack:glanse: unknown key, did you mean "glance"/],
  [
    "A wrong type",
    { "genestack:database": { replicas: "three" } },
    /genestack:database\.replicas: is "three"/,
  ],
  [
    "An unknown service",
    { "genestack:services": ["keystone", "nova2"] },
    /genestack:services\.1: is "nova2"/,
  ],
  ["A service without what it needs", { "genestack:services": ["placement"] }, /placement needs keystone/],
  ["A domain that is no host name", { "genestack:domain": "my_cloud" }, /genestack:domain: is "my_cloud"/],
  ["A footprint that does not exist", { "genestack:footprint": "huge" }, /must be one of base, aio/],
  [
    "A configuration file that does not exist",
    { "genestack:glance": { config: { "glance.conf": {} } } },
    /glance\.conf.*glance-api\.conf/s,
  ],
  [
    "A patch that matches nothing",
    { "genestack:glance": { patches: [{ target: { kind: "Deployment", name: "glance-apj" }, patch: {} }] } },
    /glance-apj.*glance-api/s,
  ],
  [
    "A password in plain",
    glanceConfig({ keystone_authtoken: { password: "plain" } }),
    /keystone_authtoken\] password: is a secret.*OS_KEYSTONE_AUTHTOKEN__PASSWORD/s,
  ],
];

for (const [what, overlay, expected] of cases)
  test(`${what} is refused with its name and a remedy`, async () => {
    const said = await refusal(overlay);
    assert.match(said, expected);
    assert.doesNotMatch(said, /at .*\(.*node_modules/, "a stack trace");
  });

test("What a release does not know is refused at once, before anything is rendered", async () => {
  const said = await refusal(
    glanceConfig({
      DEFAULT: { workers: "four" },
      keystone_authtoken: { memcache_security_strategy: "ENCRIPT" },
      oslo_messaging_rabbit: { rabbit_quorum_queues: true, kombu_reconnect_splay: 1.5 },
      ceph: { rbd_store_pool: "images" },
    }),
  );
  for (const expected of [
    /5 errors/,
    /glance-api\.conf \[DEFAULT\] workers = "four": must be an integer/,
    /memcache_security_strategy = "ENCRIPT": must be one of .*, did you mean "ENCRYPT"/,
    /rabbit_quorum_queues = true: this group has no such option.*did you mean "rabbit_quorum_queue"/,
    /kombu_reconnect_splay = 1\.5: exists since 2025\.1, but glance runs 2024\.1/,
    /\[ceph\]: unknown group: \[DEFAULT\] enabled_backends does not list it; it lists file/,
  ])
    assert.match(said, expected);
  assert.doesNotMatch(said, /genestack:index:Cloud/, "it began to make the cloud");
});

test("The mistakes that patches make come at once for all charts, and nothing is applied", async () => {
  const debug = { name: "OS_DEFAULT__DEBUGG", value: "true" };
  const patch = [{ op: "add", path: "/spec/template/spec/containers/0/env/-", value: debug }];
  const said = await refusal({
    ...patched("glance", "glance-api.conf", "[DEFAULT]\nworkrs = 1\nworkers = two\n"),
    ...patched("placement", "placement.conf", "[placement]\nrandomize_allocation_candidates = perhaps\n"),
    "genestack:keystone": { patches: [{ target: { kind: "Deployment" }, patch }] },
  });
  for (const expected of [
    /glance-api\.conf \[DEFAULT\] workrs = "1": .*did you mean "workers"/,
    /glance-api\.conf \[DEFAULT\] workers = "two": must be an integer/,
    /randomize_allocation_candidates = "perhaps": must be true or false/,
    /Deployment openstack\/keystone-api, container .*, OS_DEFAULT__DEBUGG: .*did you mean "DEBUG"/,
  ])
    assert.match(said, expected);
  assert.doesNotMatch(said, /kubernetes:core/);
});

test("A database that is too small for its services is refused with the sum and what to change", async () => {
  const said = await refusal({
    "genestack:services": ["keystone", "glance", "placement"],
    "genestack:database": { maxConnections: 20 },
  });
  for (const expected of [
    /the services' configurations conflict: one rule is violated/,
    /together they can open 72 connections, but max_connections is 20/,
    /glance 24: Deployment glance-api 3 pods x 1 processes x 6 connections; a Job 6/,
    /keystone 20: Deployment keystone-api 3 pods x 1 processes x 5 connections; a Job 5/,
    /raise genestack:database\.maxConnections to 72 or more/,
  ])
    assert.match(said, expected);
  assert.doesNotMatch(said, /kubernetes:core|at .*\(.*node_modules/);
});

test("Rules that settings and patches break come at once, together with the mistakes in options", async () => {
  const queue = {
    name: "OS_DEFAULT__TRANSPORT_URL",
    value: "rabbit://glance:$(QUEUE_PASSWORD)@other:5672/glance",
  };
  const containers = [{ name: "api", env: [queue] }];
  const said = await refusal({
    // Cinder warns where it has no backend; that must not keep the errors back.
    "genestack:cinder": { backends: {} },
    "genestack:glance": {
      config: { "glance-api.conf": { oslo_messaging_rabbit: { rabbit_quorum_queue: false } } },
      patches: [{ target: { kind: "Deployment" }, patch: { spec: { template: { spec: { containers } } } } }],
    },
    ...patched("placement", "placement.conf", "[keystone_authtoken]\nregion_name = Region2\nregion = 2\n"),
  });
  for (const expected of [
    /glance: glance-api\.conf \[oslo_messaging_rabbit\] rabbit_quorum_queue = "false": must be true.*\n.*fix: set that value under genestack:glance/,
    /glance: Deployment glance-api OS_DEFAULT__TRANSPORT_URL: points to other:5672, but must point to queue\.openstack/,
    /placement: placement\.conf \[keystone_authtoken\] region_name = "Region2": must be RegionOne/,
    /placement\.conf \[keystone_authtoken\] region = "2": this group has no such option/,
  ])
    assert.match(said, expected);
  assert.doesNotMatch(said, /kubernetes:core/);
});

test("What is not to be checked is listed", async () => {
  const unchecked = { "glance-api.conf": { plugin: { own: 1 } } };
  const { code, stdout } = await previewFromNothing("aio", [], { "genestack:glance": { unchecked } });
  assert.equal(code, 0, stdout);
  assert.match(stdout, /not checked:\s+- glance-api\.conf \[plugin\] own = 1/);
});

// How long it takes, `make bench` measures.
test("`pulumi preview --stack base` lists every object with no cluster reachable", async () => {
  const objects = objectsOf(await previewSteps("base"));
  const deployments = objects
    .filter(({ object }) => object.kind === "Deployment")
    .map(({ object }) => object.metadata.name);
  for (const name of ["keystone-api", "glance-api", "placement-api"])
    assert.ok(deployments.includes(name), name);
  assert.ok(objects.some(({ object }) => object.kind === "MariaDB" && object.spec.replicas === 3));
});
