import assert from "node:assert/strict";
import { test } from "node:test";
import type { KubeObject } from "../../components/chart";
import { configMapsOf } from "../../components/chart/object";
import { selfSigned } from "../support/certificate";
import { podsOf } from "../support/golden";
import { everything, objectsOf, previewSteps } from "../support/preview";
import { userSecrets } from "../support/user-secrets";

/* Many features add volumes, variables and files to the same pods. The golden files have almost none of them. */

process.env.PULUMI_SKIP_CHECKPOINTS = "true";

const { keystone, glance, cinder, gnocchi, magnum } = userSecrets;
const policies = { reader_of_all: "role:reader", context_is_admin: "role:admin or rule:reader_of_all" };
const agent = { kernel: "https://files.example.org/kernel", ramdisk: "https://files.example.org/ramdisk" };

const allFeatures = {
  ...everything,
  "genestack:imageRegistry": "registry.example.org/cloud",
  "genestack:nodeCertificates": true,
  "genestack:audit": true,
  "genestack:logFormat": "json",
  "genestack:backup": {
    target: { type: "s3", endpoint: "https://s3.example.org", bucket: "cloud", secret: "backups" },
  },
  "genestack:ceph": { monitors: ["10.0.0.1"], objectStorage: { url: "https://objects.example.org" } },
  "genestack:resources": { flavors: { small: { vcpus: 1, ram: 1024, disk: 10 } } },
  "genestack:database": { maxConnections: 3000 },
  "genestack:keystone": keystone,
  "genestack:glance": {
    ...glance,
    policies,
    config: { "glance-api.conf": { DEFAULT: { use_keystone_limits: true } } },
  },
  "genestack:cinder": { ...cinder, policies },
  "genestack:neutron": { gateways: { gateway: "enabled" }, mtu: 9000, tunnelNetwork: "10.1.0.0/24" },
  "genestack:nova": {
    policies,
    migrationNetwork: "10.2.0.0/24",
    computeGroups: { pinned: { label: { cpus: "pinned" } } },
    config: { "nova.conf": { quota: { driver: "nova.quota.UnifiedLimitsDriver" } } },
  },
  "genestack:heat": { policies },
  "genestack:octavia": { amphora: {} },
  "genestack:ironic": { agent },
  "genestack:gnocchi": gnocchi,
  "genestack:magnum": magnum,
};

const repeated = (words: string[]) => words.filter((word, index) => words.indexOf(word) !== index);

/** What the API server would refuse in the pods, or the kubelet wait for. */
function faultsOf(objects: KubeObject[]): string[] {
  const configMaps = objects.filter(({ kind }) => kind === "ConfigMap").map(({ metadata }) => metadata.name);
  return podsOf(objects).flatMap(({ title, object, spec: { volumes = [] }, containers }) => {
    const claims = (object.spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata);
    const names = [...volumes, ...claims].map(({ name }) => name);
    const faults = [
      ...repeated(names),
      ...configMapsOf(volumes).filter((name) => !configMaps.includes(name)),
      ...containers.flatMap(({ env = [], volumeMounts = [] }) => [
        ...repeated(env.map(({ name }) => name)),
        ...repeated(volumeMounts.map(({ mountPath }) => mountPath)),
        ...volumeMounts.map(({ name }) => name).filter((name) => !names.includes(name)),
      ]),
    ];
    return faults.map((fault) => `${title}: ${fault}`);
  });
}

/** Workloads that would keep a generated password after its rotation, because the update does not restart them. */
function withStalePasswords(objects: KubeObject[]): string[] {
  const secrets = objects
    .filter(({ kind, stringData }) => kind === "Secret" && stringData)
    .map(({ metadata }) => metadata.name);
  assert.ok(secrets.includes("backup-database"));
  return podsOf(objects)
    .filter(({ object }) => !object.kind.endsWith("Job"))
    .flatMap(({ title, spec, annotations }) =>
      secrets
        .filter((name) => JSON.stringify(spec).includes(`"${name}"`))
        .filter((name) => !(`genestack.io/secret-${name}` in annotations))
        .map((name) => `${title}: ${name}`),
    );
}

for (const [release, internalTls] of [
  ["2025.1", false],
  ["2026.1", true],
] as const)
  test(`All features of ${release} combine with a private ACME CA, ${internalTls ? "with" : "without"} internal TLS`, async () => {
    const ca = await selfSigned("DNS:acme.example.org");
    const steps = await previewSteps("base", {
      ...allFeatures,
      "genestack:release": release,
      "genestack:internalTls": internalTls,
      "genestack:gateway": { certificate: { acme: { server: "https://acme.example.org/directory", ca } } },
    });
    const objects = objectsOf(steps).map(({ object }) => object as KubeObject);
    assert.deepEqual(faultsOf(objects), []);
    assert.deepEqual(withStalePasswords(objects), []);
    const clients = objects
      .filter(({ kind, data }) => kind === "ConfigMap" && data?.["gateway-ca.crt"] === ca)
      .map(({ metadata }) => metadata.labels["app.kubernetes.io/name"]);
    assert.deepEqual(clients.sort(), [
      "glance",
      "heat",
      "horizon",
      "ironic",
      "magnum",
      "nova",
      "skyline",
      "zaqar",
    ]);
  });
