import assert from "node:assert/strict";
import { test } from "node:test";
import { schemaErrors } from "../../../settings/explain";

const errors = (settings: object) =>
  schemaErrors({ footprint: "base", domain: "cloud.example.org", ...settings }).map((error) =>
    error.replace(/^genestack:/, ""),
  );

const certificate = (certificate: unknown) => ({ gateway: { certificate } });
const patch = (patch: unknown) => ({ glance: { patches: [{ target: { kind: "Deployment" }, patch }] } });
const s3 = { type: "s3", endpoint: "https://s3.example.org", bucket: "backups", secret: "s3" };

test("a misspelled key in any variant is named with its fix, and no other key is blamed", () => {
  for (const valid of [
    certificate({ secret: "tls" }),
    certificate({ issuer: "site", kind: "Issuer" }),
    certificate({ acme: { email: "ops@example.org" } }),
    certificate({ authority: { secret: "ca" } }),
    { gateway: { name: "shared", namespace: "ingress", listener: "https" } },
    { internalTls: { issuer: "site" } },
    { backup: { target: s3 } },
    patch([{ op: "move", from: "/a", path: "/b" }]),
  ]) {
    assert.deepEqual(errors(valid), []);
    const json = JSON.stringify(valid);
    // Without its discriminator, an object has no variant.
    for (const [, key] of json.matchAll(/"(?!type"|op")(\w+)":/g)) {
      const found = errors(JSON.parse(json.replace(`"${key}":`, `"${key}x":`)));
      assert.match(found.at(-1)!, new RegExp(`${key}x: unknown key, did you mean "${key}"`));
      for (const error of found.slice(0, -1)) assert.match(error, new RegExp(`\\.${key}: is missing`));
    }
  }
});

const certificateForms = "a map with secret, a map with issuer, a map with acme, or a map with authority";

for (const [settings, message] of [
  [certificate("tls"), `gateway.certificate: is "tls", must be ${certificateForms}`],
  [
    certificate({ secret: "tls", issuer: "site" }),
    `gateway.certificate: is a map with secret and issuer, must be ${certificateForms}`,
  ],
  [
    certificate({ pem: "PRIVATE KEY" }),
    `gateway.certificate: is a map with pem, must be ${certificateForms}`,
  ],
  [
    certificate({ acme: { email: "ops" } }),
    'gateway.certificate.acme.email: is "ops", must be an email address',
  ],
  [{ internalTls: "maybe" }, 'internalTls: is "maybe", must be true, false, or a map with issuer'],
  [{ nova: { compute: { driver: "kvm" } } }, 'nova.compute.driver: is "kvm", must be one of fake, libvirt'],
  [{ backup: { target: { bucket: "a" } } }, "backup.target.type: is missing, must be one of volume, s3"],
  [
    { backup: { target: { ...s3, endpoint: "s3" } } },
    'backup.target.endpoint: is "s3", must be an http or https URL such as https://s3.example.org',
  ],
  [{ containers: { autoscaleAt: 0 } }, "containers.autoscaleAt: is 0, must be at least 1"],
  [{ restore: { services: [] } }, "restore.services: is [], must be non-empty"],
  [
    patch("spec: {}"),
    'glance.patches.0.patch: is "spec: {}", must be a map or a list; remove the | or the quotes',
  ],
  [
    { keystone: { domains: { corp: { ldap: { url: "ldaps://ldap.example.org", suffix: null } } } } },
    "keystone.domains.corp.ldap.suffix: is null, must be a string, a number, true, false, or a list",
  ],
] as const)
  test(`one mistake gives one error: ${message}`, () => assert.deepEqual(errors(settings), [message]));

test("every setting with labels refuses those that Kubernetes would reject halfway through an update", () => {
  const places = (labels: object) => [
    { nodes: { compute: { labels } } },
    { neutron: { nodes: labels } },
    { neutron: { gateways: labels } },
    { nova: { compute: { driver: "libvirt", nodes: labels } } },
    { nova: { computeGroups: { pinned: { label: labels } } } },
    { cinder: { backends: { local: { type: "lvm", volumeGroup: "cinder", nodes: labels } } } },
  ];
  for (const settings of places({ "node-role.kubernetes.io/worker": "" }))
    assert.deepEqual(errors(settings), []);
  for (const settings of places({ "rack=1": "" }))
    assert.match(errors(settings).join(), /rack=1: its name must be a Kubernetes key/);
  for (const settings of places({ rack: "row 1" }))
    assert.match(errors(settings).join(), /rack: is "row 1", must be up to 63 letters/);
});

test("a request above its limit is refused, in any unit", () => {
  const nova = (requests: object, limits: object) => errors({ nova: { resources: { requests, limits } } });
  assert.deepEqual(nova({ cpu: "1500m", memory: "1025Mi" }, { cpu: "1", memory: "1Gi" }), [
    'nova.resources.requests.cpu: is "1500m", must be at most the limit, 1',
    'nova.resources.requests.memory: is "1025Mi", must be at most the limit, 1Gi',
  ]);
  assert.deepEqual(nova({ cpu: "1500m", memory: "1024Mi" }, { cpu: "1.5", memory: "1Gi" }), []);
  assert.deepEqual(nova({ cpu: "8" }, { memory: "1Gi" }), []);
});

const rbd = { type: "rbd", pool: "images", user: "glance", secret: "ceph", monitors: ["10.0.0.1"] };

/** Each setting must accept all of `valid`, and refuse each of `invalid` with one error. */
function assertSyntax(
  places: (value: string) => object[],
  valid: string[],
  invalid: string[],
  message: RegExp,
) {
  for (const settings of valid.flatMap(places)) assert.deepEqual(errors(settings), []);
  for (const settings of invalid.flatMap(places)) {
    assert.equal(errors(settings).length, 1, JSON.stringify(settings));
    assert.match(errors(settings)[0]!, message);
  }
}

test("every setting that names a Kubernetes object refuses a name that none can have", () => {
  const provider = { issuer: "https://login.example.org", clientId: "cloud" };
  const driver = { type: "driver", options: { volume_driver: "Driver" }, secretOptions: ["san_password"] };
  assertSyntax(
    (name) => [
      { storageClass: name },
      { glance: { storage: { storageClass: name } } },
      { glance: { stores: { ssd: { ...rbd, secret: name } } } },
      { glance: { stores: { swift: { type: "swift", container: "images", secret: name } } } },
      { cinder: { backends: { san: { ...driver, secret: name } } } },
      { keystone: { domains: { corp: { ldap: { url: "ldap://ldap" }, secret: name } } } },
      { keystone: { identityProviders: { staff: { ...provider, secret: name } } } },
      { magnum: { managementCluster: name } },
      { backup: { target: { ...s3, secret: name } } },
      { gateway: { name: "shared", namespace: "ingress", listener: name } },
      certificate({ secret: name }),
    ],
    ["a", "ceph--rbd.2", "a".repeat(253)],
    ["Fast", "ceph_rbd", "openstack/s3", "a..b", "a.-b", "--all", "a".repeat(254)],
    /must be (a Kubernetes name|the name of a StorageClass)/,
  );
});

test("every setting with an image refuses a reference that the kubelet cannot parse", () => {
  assertSyntax(
    (image) => [
      { nova: { image } },
      { nova: { compute: { driver: "libvirt", image } } },
      { masakari: { monitorsImage: image } },
      { octavia: { amphora: { image } } },
    ],
    [
      "nova",
      "site/nova__x:2025.1-Noble_2",
      `Registry:5000/a.b/c:1@sha256:${"0".repeat(64)}`,
      "[fd00::1]:5000/nova",
    ],
    [
      "https://example.org/nova:1",
      "example.org/Nova:1",
      "example.org//nova",
      "nova:",
      "nova:1+site",
      "nova@sha256:0",
    ],
    /must be an image reference/,
  );
  assertSyntax(
    (imageRegistry) => [{ imageRegistry }],
    ["", "site", "localhost:5000", "registry.example.org/cloud/images"],
    ["https://registry.example.org", "registry.example.org/", "example.org/Cloud", "example.org/cloud:1"],
    /without a scheme or a trailing slash/,
  );
});

test("an S3 store needs an HTTP endpoint and a bare bucket name", () => {
  const places = (store: object) => [
    { backup: { target: store } },
    { glance: { stores: { s3: store } } },
    { cinder: { backup: store } },
    { gnocchi: { store } },
  ];
  const withEndpoint = (endpoint: string) => places({ ...s3, endpoint });
  assertSyntax(
    withEndpoint,
    ["http://10.0.0.1:7480", "https://[fd00::1]/s3/"],
    ["s3.example.org", "s3.example.org:9000", "s3://backups"],
    /must be an http or https URL/,
  );
  assertSyntax(
    withEndpoint,
    [],
    ["https://access:hunter2@s3.example.org", "https://access:hunter/2@s3.example.org"],
    /is "https:\/\/\*\*\*@s3\.example\.org", must be/,
  );
  assertSyntax(
    (bucket) => places({ ...s3, bucket }),
    ["Old_Bucket.1", "arn:aws:s3:eu-west-1:123456789012:accesspoint/cloud"],
    ["s3://backups", "backups/cloud", ""],
    /must be a bucket's name/,
  );
});

test("a schedule's error names the field that the API server would reject", () => {
  const place = (schedule: string) => [{ backup: { schedule } }];
  assertSyntax(place, ["*/15 0-6/2,23 ? jan-Dec mon,6", " 5/10  1 31 2 * "], ["15 1 * *"], /five fields/);
  assertSyntax(
    place,
    [],
    ["15 1 * * 7", "15 1 * * SAT-SUN", "15 1 * * 1#2"],
    /week is within 0 to 6, or SUN to SAT$/,
  );
  assertSyntax(place, [], ["60 1 * * *", "*/0 1 * * *", ", 1 * * *"], /minute is within 0 to 59$/);
  assertSyntax(place, [], ["15 22-2 * * *"], /hour is within 0 to 23$/);
  assertSyntax(place, [], ["15 1 L * *", "15 1 0 * *"], /day of the month is within 1 to 31$/);
});
