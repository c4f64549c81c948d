import assert from "node:assert/strict";
import { test } from "node:test";
import type { KubeObject } from "../../../components/chart";
import { checksFor } from "../../../components/checks";
import type { Finding } from "../../../components/live/check";
import { fixedVolumes } from "../../../components/checks/storage";
import { pendingCertificates } from "../../../components/live/cert-manager";
import type { Facts } from "../../../components/live/facts";
import { migrationsOf, withDeletedMigrations } from "../../../components/live/migrations";
import { footprints } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { selfSigned } from "../../support/certificate";
import { findingsOf } from "../../support/checks";

const storageClass = (name: string, more: object = {}): KubeObject => ({
  apiVersion: "storage.k8s.io/v1",
  kind: "StorageClass",
  metadata: { name, annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
  ...{ provisioner: "cephfs.csi.ceph.com", allowVolumeExpansion: true },
  ...more,
});

const node = (name: string): KubeObject => ({
  ...{ apiVersion: "v1", kind: "Node" },
  metadata: { name, labels: { "openstack-compute-node": "enabled", "openstack-network-node": "enabled" } },
});

const claim = (name: string, storageClassName: string): KubeObject => ({
  ...{ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name } },
  spec: { storageClassName },
});

const good = {
  version: { major: 1, minor: 33 },
  nodes: ["a", "b", "c"].map(node),
  storageClasses: [storageClass("shared")],
  ...{
    claims: [],
    images: [],
    apis: ["metrics.k8s.io"],
    gatewayClasses: [],
    certManagers: [],
    certificates: {},
    pendingCertificates: {},
    secrets: new Map(),
    migrations: [],
    mayManage: true,
  },
  kubectl: async (args) => (args.includes("--ignore-not-found") ? "" : '{"items": []}'),
  domains: [],
  apiServiceIp: "",
  networkPlugin: undefined,
  siteGateway: undefined,
  issuers: undefined,
  prometheusOperator: undefined,
  shippedRelease: undefined,
  servedSecrets: [],
  volumes: [],
  workloads: [],
  daemonSets: [],
  servers: [],
  jobs: [],
  roles: [],
  ovnReplicas: [],
};

const newCloudSettings = {
  release: "2026.1",
  backup: { target: { type: "volume" } },
  internalTls: false,
  monitoring: { enabled: false },
} as const;

/** What a cluster lacks for `base`, whose images no test asks a registry for. */
async function findings(cluster: Partial<Facts>, settings: Record<string, unknown> = {}): Promise<Finding[]> {
  const chosen = cloudSettings({
    ...{ footprint: "base", domain: "cloud.example.org", imageRegistry: "genestack.local" },
    ...newCloudSettings,
    ...settings,
  });
  const spec = { settings: chosen, footprint: footprints.base };
  return (await findingsOf(checksFor(chosen), { ...good, ...cluster }, spec)).findings;
}

/** The same for a cloud that runs, and whose stack file names no release. */
const findingsOfRunning = (migrations: Facts["migrations"], settings: object) =>
  findings({ migrations, claims: [claim("storage-database-0", "shared")] }, { release: "", ...settings });

test("A cluster with all that is needed has no findings", async () => {
  assert.deepEqual(await findings({}), []);
  const newer = { version: { major: 1, minor: 36 } };
  assert.deepEqual(await findings(newer), []);
});

test("All that is missing is said at once, each with its remedy", async () => {
  const found = await findings({
    ...{ version: { major: 1, minor: 31 }, storageClasses: [], apis: [], mayManage: false },
    nodes: [{ ...node("a"), metadata: { name: "a" } }],
  });
  assert.deepEqual(
    found.map(({ what }) => what),
    [
      "the cluster runs Kubernetes 1.31, but the oldest supported version is 1.33",
      "you are not a cluster administrator, and cannot create CRDs and roles",
      "there is no default StorageClass",
      "there is 1 node, but the 3 replicas of MariaDB and RabbitMQ must run on different nodes",
      "no node runs the OVN agents: none has the label openstack-network-node=enabled",
      "no node is a compute node: none has the label openstack-compute-node=enabled",
      "the cluster has no metrics API, which autoscaling needs",
    ],
  );
  for (const { remedy } of found) assert.ok(remedy.length > 10);
});

for (const [what, cluster, settings, expected, blocks] of [
  [
    "a class that is not there",
    {},
    { storageClass: "fast" },
    /^StorageClass fast does not exist$/,
    "a first update",
  ],
  [
    "a class without growth",
    { storageClasses: [storageClass("shared", { allowVolumeExpansion: undefined })] },
    {},
    /^StorageClass shared does not allow volume expansion$/,
    "nothing",
  ],
  [
    "a class for one node at a time, with images in files",
    { storageClasses: [storageClass("disks", { provisioner: "rook-ceph.rbd.csi.ceph.com" })] },
    {},
    /^Glance needs a ReadWriteMany volume, which StorageClass disks does not support$/,
    "a first update",
  ],
  [
    "a node-local class of OpenEBS, with images in files",
    { storageClasses: [storageClass("lvm", { provisioner: "local.csi.openebs.io" })] },
    {},
    /^Glance needs a ReadWriteMany volume/,
    "a first update",
  ],
  [
    "a compute group without nodes",
    {},
    { nova: { computeGroups: { pinned: { label: { processors: "pinned" } } } } },
    /^no node is in the compute group pinned: none has the label openstack-compute-node=enabled and processors=pinned$/,
    "nothing",
  ],
] as const)
  test(`Found: ${what}`, async () => {
    const found = await findings(cluster as Partial<Facts>, settings);
    assert.equal(found.length, 1, JSON.stringify(found));
    assert.match(found[0]!.what, expected);
    assert.equal(found[0]!.blocks, blocks);
  });

test("In `aio` one node runs servers, for one node has their volumes", async () => {
  const chosen = (nova: object) =>
    cloudSettings({ footprint: "aio", domain: "cloud.example.org", imageRegistry: "genestack.local", nova });
  const whats = async (names: string[], nova: object = {}) => {
    const labelled = names.map((name) => ({ ...node(name), metadata: { name, labels: { name } } }));
    const cluster = { ...good, nodes: labelled };
    const spec = { settings: chosen(nova), footprint: footprints.aio };
    return (await findingsOf(checksFor(spec.settings), cluster, spec)).findings;
  };
  assert.deepEqual(await whats(["a"]), []);
  const [found, ...others] = await whats(["a", "b"]);
  assert.match(
    found!.what,
    /^there are 2 compute nodes, but the volumes of genestack:cinder.backends.files are/,
  );
  assert.deepEqual([found!.blocks, others], ["every update", []]);
  assert.deepEqual(await whats(["a", "b"], { compute: { driver: "fake" } }), []);
  assert.deepEqual(await whats(["a", "b"], { compute: { driver: "libvirt", nodes: { name: "b" } } }), []);
});

test("OVN is not scaled down to a first replica that is behind the others", async () => {
  const check = (ready, servers = 1) =>
    findings(
      { ovnReplicas: ready.map((name) => ({ name, node: name, isReady: true })) },
      { neutron: { ovn: { servers } } },
    );
  const [found, ...others] = await check(["ovn-nb-1", "ovn-nb-2", "ovn-sb-0", "ovn-sb-1"]);
  assert.match(found.what, /only the data of ovn-nb-0, which is not ready/);
  assert.deepEqual([found.blocks, others], ["every update", []]);
  assert.deepEqual(await check(["ovn-nb-1", "ovn-nb-2"], 3), []);
  assert.deepEqual(await check(["ovn-nb-0", "ovn-nb-1"]), []);
  assert.deepEqual(await check([]), [], "a cluster without a quorum recovers this way");
});

test("A node that has the majority of an OVN database's replicas is a warning in every update", async () => {
  const check = (...nodes) =>
    findings({ ovnReplicas: nodes.map((node, index) => ({ name: `ovn-sb-${index}`, node, isReady: true })) });
  const [found, ...others] = await check("a", "b", "a");
  assert.match(found.what, /^ovn-sb-0 and ovn-sb-2 .* ovn-sb loses its quorum if a fails/);
  assert.deepEqual([found.blocks, found.warnsAlways, others], ["nothing", true, []]);
  for (const nodes of [["a"], ["a", "b", "c"], ["a", "", ""], ["a", "a", "b", "b", "c"]])
    assert.deepEqual(await check(...nodes), [], nodes.join());
});

test("On a single node, OVN's replicas have nowhere to move, and are no warning", async () => {
  const ovnReplicas = [0, 1, 2].map((index) => ({ name: `ovn-sb-${index}`, node: "a", isReady: true }));
  const settings = { database: { replicas: 1 }, queue: { replicas: 1 } };
  assert.deepEqual(await findings({ nodes: [node("a")], ovnReplicas }, settings), []);
});

test("Images in files may have a class of their own", async () => {
  const disks = storageClass("disks", { provisioner: "rbd.csi.ceph.com" });
  const files = storageClass("files", { metadata: { name: "files" } });
  const glance = { storage: { storageClass: "files" } };
  assert.deepEqual(await findings({ storageClasses: [disks, files] }, { glance }), []);
  const [missing] = await findings({ storageClasses: [disks] }, { glance });
  assert.match(missing!.remedy, /genestack:glance\.storage\.storageClass/);
});

test("Volumes of a StorageClass without growth are told from the others", () => {
  const storageClasses = [
    storageClass("shared", { allowVolumeExpansion: false }),
    storageClass("growing", { metadata: { name: "growing" } }),
  ];
  const claims = [claim("storage-database-0", "shared"), claim("glance-images", "growing")];
  assert.deepEqual(fixedVolumes({ storageClasses, claims }), { "storage-database-0": "shared" });
});

const names = { apis: ["metrics.k8s.io", "gateway.networking.k8s.io"], gatewayClasses: ["public"] };
const named = (certificate: object) => ({ gateway: { class: "public", certificate } });

test("A gateway needs the API, its class, and cert-manager for an issuer", async () => {
  const issuer = named({ issuer: "letsencrypt" });
  const whats = async (cluster: Partial<Facts>) => (await findings(cluster, issuer)).map(({ what }) => what);
  assert.match((await whats({}))[0]!, /the Gateway API is not installed$/);
  assert.deepEqual(await whats({ ...names, gatewayClasses: [] }), [
    "GatewayClass public does not exist",
    "genestack:gateway.certificate.issuer needs cert-manager, which is not installed",
  ]);
  assert.deepEqual(await whats({ ...names, apis: [...names.apis, "cert-manager.io"] }), []);
});

test("An update that would install Envoy Gateway beside another controller warns of its CRDs", async () => {
  const gateway = { certificate: { authority: {} } };
  const [found, ...others] = await findings(names, { gateway });
  assert.match(found!.remedy, /replace the Gateway API CRDs$/);
  assert.deepEqual([found!.warnsAlways, others], [true, []]);
  assert.deepEqual(await findings({ ...names, gatewayClasses: ["public", "genestack"] }, { gateway }), []);
});

test("Internal TLS needs BackendTLSPolicy, unless the stack installs the Gateway API", async () => {
  const siteGateway = {
    hasTimeouts: true,
    hasBackendTls: false,
    gateways: [],
    namespaceLabels: {},
    routes: [],
  };
  const cluster = {
    ...names,
    apis: [...names.apis, "cert-manager.io"],
    siteGateway,
  };
  const internalTls = { issuer: "corp" };
  const blocking = async (given: Partial<Facts>, settings: object) =>
    (await findings(given, settings)).filter(({ blocks }) => blocks !== "nothing").map(({ what }) => what);
  for (const site of [named({ issuer: "corp" }), { gateway: { name: "public", namespace: "edge" } }]) {
    assert.match((await blocking(cluster, { ...site, internalTls })).join(), /^[^,]* needs BackendTLSPolicy/);
    assert.deepEqual(
      await blocking(
        { ...cluster, siteGateway: { ...siteGateway, hasBackendTls: true } },
        { ...site, internalTls },
      ),
      [],
    );
    assert.deepEqual(await blocking(cluster, site), []);
  }
  assert.deepEqual(
    await blocking(cluster, { gateway: { certificate: { issuer: "corp" } }, internalTls }),
    [],
  );
});

test("cert-manager is not installed beside another one", async () => {
  const runs = (...certManagers: string[]) => findings({ ...names, certManagers }, named({ acme: {} }));
  assert.deepEqual(await runs(), []);
  assert.deepEqual(await runs("operators"), []);
  const [found, ...others] = await runs("cert-manager");
  assert.match(found!.what, /^cert-manager already runs in the namespace cert-manager/);
  assert.deepEqual([found!.blocks, others], ["every update", []]);
});

test("A certificate that nobody has given yet is named, with what an authority has not seen", async () => {
  const certificate = (name: string, ready: string): KubeObject => ({
    ...{ apiVersion: "cert-manager.io/v1", kind: "Certificate", metadata: { name } },
    spec: { dnsNames: ["identity.cloud.example.org"] },
    status: { conditions: [{ type: "Ready", status: ready, message: "Issuing certificate" }] },
  });
  const challenge = {
    ...{ apiVersion: "acme.cert-manager.io/v1", kind: "Challenge", metadata: { name: "one" } },
    spec: { dnsName: "identity.cloud.example.org" },
    status: { state: "pending", reason: "no such host" },
  };
  const certificates = [certificate("gateway-certificate", "False"), certificate("cache-tls", "True")];
  assert.deepEqual(pendingCertificates(certificates, []), { "gateway-certificate": "Issuing certificate" });
  const pending = pendingCertificates(certificates, [challenge]);
  const [found, ...others] = await findings({ ...names, pendingCertificates: pending }, named({ acme: {} }));
  assert.equal(
    found!.what,
    "certificate gateway-certificate has not been issued yet: identity.cloud.example.org: no such host",
  );
  assert.match(found!.remedy, /^point the DNS record \*\.cloud\.example\.org at the gateway/);
  assert.deepEqual([found!.blocks, others], ["nothing", []]);
});

test("An authority of one's own is in its Secret", async () => {
  const ask = (secret?: string) => findings(names, named({ authority: { secret } }));
  assert.deepEqual(await ask(), []);
  assert.match((await ask("corp-ca"))[0]!.what, /has no Secret corp-ca /);
});

test("A certificate that is missing, has ended, or is for others is found", async (context) => {
  const whats = async (certificates: Cluster["certificates"]) =>
    (await findings({ ...names, certificates }, named({ secret: "tls" }))).map(({ what }) => what);
  assert.match((await whats({}))[0]!, /has no Secret tls /);
  assert.deepEqual(await whats({ tls: await selfSigned("DNS:*.cloud.example.org") }), []);
  assert.match((await whats({ tls: "none" }))[0]!, /cannot be read$/);
  const other = await selfSigned("DNS:*.other.example.org");
  context.mock.timers.enable({ apis: ["Date"], now: Date.now() + 3 * 86_400_000 });
  const [ended, others, ...more] = await whats({ tls: other });
  assert.match(ended!, /expired on /);
  assert.match(others!, /is not valid for identity\.cloud\.example\.org, image\.cloud/);
  assert.deepEqual(more, []);
});

test("An update may not replace a working certificate by one that is valid for no hostname", async () => {
  const certificates = {
    current: await selfSigned("DNS:*.cloud.example.org"),
    partial: await selfSigned("DNS:identity.cloud.example.org"),
    other: await selfSigned("DNS:*.other.example.org"),
  };
  const blocks = async (secret: string, served: string) =>
    (await findings({ ...names, certificates, servedSecrets: [served] }, named({ secret }))).map(
      ({ blocks }) => blocks,
    );
  for (const secret of ["missing", "other"]) {
    assert.deepEqual(await blocks(secret, "current"), ["a later update"]);
    assert.deepEqual(await blocks(secret, secret), ["nothing"]);
  }
  assert.deepEqual(await blocks("partial", "current"), ["nothing"]);
  assert.deepEqual(await blocks("current", "other"), []);
});

test("Internal TLS needs an existing ClusterIssuer with a CA; the gateway's issuer only causes a warning", async () => {
  const issuer = (kind: string, name: string, type: string) => ({
    apiVersion: "cert-manager.io/v1",
    kind,
    metadata: { name },
    spec: { [type]: {} },
  });
  const issuers = [
    issuer("ClusterIssuer", "corp", "ca"),
    issuer("ClusterIssuer", "selfsigned", "selfSigned"),
    issuer("ClusterIssuer", "letsencrypt", "acme"),
    issuer("Issuer", "local", "ca"),
  ];
  const cluster = { ...names, apis: [...names.apis, "cert-manager.io"], issuers };
  const found = async (settings: object, claims: KubeObject[] = []) =>
    (await findings({ ...cluster, claims }, settings)).map(({ what, blocks }) => `${what}: ${blocks}`).join();
  const internal = (name: string) => ({ internalTls: { issuer: name } });
  assert.equal(await found(internal("corp")), "");
  assert.match(await found(internal("crop")), /does not exist, did you mean "corp"\?*: a first update$/);
  assert.match(await found(internal("local")), /needs the ClusterIssuer local, which does not exist/);
  assert.match(await found(internal("letsencrypt")), /is an ACME issuer/);
  const running = [claim("glance-images", "shared")];
  assert.match(await found(internal("selfsigned"), running), /would trust another: a later update$/);
  assert.equal(await found(named({ issuer: "letsencrypt" })), "");
  assert.equal(await found(named({ issuer: "local", kind: "Issuer" })), "");
  assert.match(
    await found(named({ issuer: "local" })),
    /ClusterIssuer local, which does not exist: nothing$/,
  );
});

test("A service that joins a running cloud needs a class for its shared volume", async () => {
  const cluster = {
    storageClasses: [
      storageClass("disks", { provisioner: "rbd.csi.ceph.com" }),
      { ...storageClass("files"), metadata: { name: "files" } },
    ],
    claims: [claim("glance-images", "files")],
  };
  const found = async (gnocchi: object, claims = cluster.claims) =>
    (await findings({ ...cluster, claims }, { services: ["keystone", "glance", "gnocchi"], gnocchi })).map(
      ({ what, blocks }) => `${what}: ${blocks}`,
    );
  const unshared = "Gnocchi needs a ReadWriteMany volume, which StorageClass disks does not support";
  assert.deepEqual(await found({}), [`${unshared}: a later update`]);
  assert.deepEqual(await found({ storage: { storageClass: "file" } }), [
    "StorageClass file does not exist: a later update",
  ]);
  assert.deepEqual(await found({ storage: { storageClass: "files" } }), []);
  assert.deepEqual(await found({}, [...cluster.claims, claim("gnocchi-measures", "disks")]), []);
  const patch = { target: { kind: "PersistentVolumeClaim" }, patch: { spec: { storageClassName: "files" } } };
  assert.deepEqual(await found({ patches: [patch] }), [`${unshared}: nothing`]);
});

test("RabbitMQ grows only as far as there are nodes", async () => {
  const blocking = async (running, replicas) => {
    const servers = [{ kind: "RabbitmqCluster", metadata: { name: "queue" }, spec: { replicas: running } }];
    const found = await findings({ servers }, { queue: { replicas } });
    return found.filter(({ blocks }) => blocks === "every update").map(({ what }) => what);
  };
  assert.match(
    (await blocking(3, 5)).join(),
    /^RabbitMQ cannot grow from 3 to 5 replicas.* only 3 can run them$/,
  );
  assert.deepEqual(await blocking(1, 3), []);
  assert.deepEqual(await blocking(5, 5), []);
});

test("A bucket with restore points needs its Secret before any update", async () => {
  const bucket = { endpoint: "https://s3.example.org", bucket: "cloud", secret: "restore-points" };
  const settings = { backup: { target: { type: "s3", ...bucket } } };
  const withKeys = (...more: string[]) => ({
    secrets: new Map([
      ["restore-points", new Map(["accessKey", "secretKey", ...more].map((key) => [key, undefined]))],
    ]),
  });
  const [found, ...others] = await findings(withKeys(), settings);
  assert.match(found!.what, /^backups need encryptionKey in the Secret openstack\/restore-points$/);
  assert.match(
    found!.remedy,
    /^kubectl patch secret restore-points .* stringData: \{ encryptionKey: \.\.\. \}$/,
  );
  const [absent] = await findings({ secrets: new Map() }, settings);
  assert.match(absent!.remedy, /^kubectl create secret generic restore-points -n openstack /);
  assert.deepEqual([found!.blocks, others], ["every update", []]);
  assert.deepEqual(await findings(withKeys("encryptionKey"), settings), []);
});

test("Tables of a newer release are a finding, unless older data takes their place", async () => {
  const migration = (service: string, release: string) => ({ service, release, ended: "20261222T093000Z" });
  const found = (settings: object, ...migrations: Facts["migrations"]) =>
    findingsOfRunning(migrations, settings);
  const neutron = migration("neutron", "2025.1");
  const [only, ...others] = await found({}, neutron);
  assert.deepEqual(others, []);
  assert.match(only!.what, /^neutron 2024\.1 cannot read .* migrated to 2025\.1$/);
  assert.equal(only!.blocks, "every update");
  // Keystone's are the same in both.
  assert.deepEqual(await found({}, migration("keystone", "2025.1"), migration("neutron", "2024.1")), []);
  assert.deepEqual(await found({ neutron: { release: "2025.1" } }, neutron), []);
  const restore = (at: string) => ({ restore: { point: "20261222T091500Z", at } });
  assert.deepEqual(await found(restore("20261222T100000Z"), neutron), []);
  assert.equal((await found(restore("20261222T092000Z"), neutron)).length, 1);
});

test("A migration is known by its Job, once that has ended", () => {
  const job = (image: string, status: object): KubeObject => ({
    ...{ apiVersion: "batch/v1", kind: "Job" },
    metadata: { name: "neutron-db-sync-1", labels: { "app.kubernetes.io/name": "neutron" } },
    spec: { template: { spec: { containers: [{ image }] } } },
    status,
  });
  const done = { completionTime: "2026-12-22T09:30:00Z" };
  const neutron = "registry.example.org:5000/neutron";
  assert.deepEqual(
    migrationsOf([
      job(`${neutron}:2025.1`, { active: 1 }),
      job(`${neutron}:2025.1-ubuntu_jammy@sha256:0123`, done),
      job(`${neutron}:ours`, done),
    ]),
    [{ service: "neutron", release: "2025.1", ended: "20261222T093000Z" }],
  );
});

test("A release that cannot follow that of the tables is a finding, with the step between", async () => {
  const ran = (release: string) => ({ service: "nova", release, ended: "20261222T093000Z" });
  const settings = { nova: { release: "2025.2" } };
  const [only, ...others] = await findings({ migrations: [ran("2024.1")] }, settings);
  assert.deepEqual(
    [only!.what, only!.blocks, others],
    ["nova cannot be upgraded from 2024.1 to 2025.2 in one step", "every update", []],
  );
  assert.match(only!.remedy, /^upgrade to 2025\.1 first/);
  assert.deepEqual(await findings({ migrations: [ran("2025.1"), ran("2024.1")] }, settings), []);
});

test("Monitoring takes one Prometheus operator: that of the stack, or that of the cluster", async () => {
  const remedies = async (
    prometheusOperator: Cluster["prometheusOperator"],
    install: boolean,
    enabled = true,
  ) =>
    (await findings({ prometheusOperator }, { monitoring: { enabled, operator: { install } } }))
      .map(({ remedy }) => remedy)
      .join();
  assert.match(await remedies("another", true), /install to false$/);
  assert.match(await remedies(undefined, false), /install to true$/);
  const fitting = [
    remedies(undefined, true),
    remedies("ours", true),
    remedies("another", false),
    remedies("another", true, false),
  ];
  assert.deepEqual(await Promise.all(fitting), ["", "", "", ""]);
});

test("Without its Jobs, a service is still neither downgraded nor upgraded by too many releases", async () => {
  const workload = (service: string, component: string, release: string): KubeObject => ({
    ...{ apiVersion: "apps/v1", kind: "Deployment" },
    metadata: {
      name: `${service}-${component}`,
      labels: { "app.kubernetes.io/name": service, "app.kubernetes.io/component": component },
      managedFields: [
        { manager: "pulumi-kubernetes-0a1b2c3d", time: "2026-12-22T09:30:00Z" },
        { manager: "kube-controller-manager", time: "2026-12-23T00:00:00Z" },
      ],
    },
    spec: { template: { spec: { containers: [{ image: `registry.example.org/${service}:${release}` }] } } },
  });
  const workloads = [workload("nova", "api", "2025.1"), workload("horizon", "dashboard", "2026.1")];
  const found = async (settings: Record<string, unknown>, ...known: Facts["migrations"]) =>
    (await findingsOfRunning(withDeletedMigrations(known, workloads), settings)).map(({ what }) => what);
  const downgrade = ["nova 2024.1 cannot read its database schema, which was migrated to 2025.1"];
  const skip = ["nova cannot be upgraded from 2025.1 to 2026.2 in one step"];

  assert.deepEqual(await found({ nova: { release: "2025.1" } }), []);
  assert.deepEqual(await found({}), downgrade);
  assert.deepEqual(await found({ nova: { release: "2026.2" } }), skip);
  const failed = { service: "nova", release: "2026.1", ended: "20261224T000000Z", unfinished: true as const };
  assert.deepEqual(await found({ nova: { release: "2026.2" } }, failed), skip);

  // A rollback passes, but a restore that stayed in the stack file from before the upgrade does not.
  const restore = (at: string) => ({ restore: { point: "20261222T091500Z", at } });
  assert.deepEqual(await found(restore("20261222T100000Z")), []);
  assert.deepEqual(await found(restore("20261222T092000Z")), downgrade);
  // After a rollback's migration, the API may still have the newer release.
  assert.deepEqual(await found({}, { service: "nova", release: "2024.1", ended: "20261224T000000Z" }), []);
});
