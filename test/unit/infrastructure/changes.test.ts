import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import * as mocks from "@pulumi/pulumi/runtime/mocks";
import { type KubeObject, registerObject, setFields } from "../../../components/chart";
import { refuseImpossibleChanges } from "../../../components/infrastructure/change-guard";
import { checkChange } from "../../../components/infrastructure/changes";

const object = (apiVersion: string, kind: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name: "it", namespace: "openstack" },
  spec,
});
const database = (replicas: number, size = "5Gi", storageClassName?: string) =>
  object("k8s.mariadb.com/v1alpha1", "MariaDB", { replicas, storage: { size, storageClassName } });
const queue = (replicas: number, storage = "5Gi", storageClassName?: string) =>
  object("rabbitmq.com/v1beta1", "RabbitmqCluster", { replicas, persistence: { storage, storageClassName } });
const statefulSet = (name: string, replicas: number) => ({
  ...object("apps/v1", "StatefulSet", { replicas }),
  metadata: { name },
});
const claim = (storage: string) =>
  object("v1", "PersistentVolumeClaim", { resources: { requests: { storage } } });

for (const [what, before, after] of [
  ["one server stays one, or several become more", database(3), database(5)],
  ["fewer of several servers", database(5), database(3)],
  ["larger volumes of a database", database(1, "512Mi"), database(1, "1Gi")],
  ["the same size in another unit", queue(1, "1Gi"), queue(1, "1024Mi")],
  ["more brokers", queue(1), queue(3)],
  ["more OVN replicas", statefulSet("ovn-nb", 3), statefulSet("ovn-nb", 5)],
  ["a single OVN replica", statefulSet("ovn-nb", 5), statefulSet("ovn-nb", 1)],
  ["fewer pods of a service", statefulSet("nova-conductor", 5), statefulSet("nova-conductor", 3)],
  ["a larger claim", claim("10G"), claim("10Gi")],
  ["an object of which nothing is known", object("v1", "Service", {}), object("v1", "Service", {})],
] as const)
  test(`is let through: ${what}`, () => checkChange(before, after));

for (const [what, before, after, message] of [
  [
    "one server to several",
    database(1),
    database(3),
    /^this change of MariaDB openstack\/it is not possible.*cannot change from one MariaDB node to 3 MariaDB nodes: .*fix: set genestack:database.replicas to 1, or move/s,
  ],
  [
    "several servers to one",
    database(3),
    database(1),
    /cannot change from 3 MariaDB nodes to one MariaDB node/,
  ],
  [
    "smaller volumes of a database",
    database(1, "5Gi"),
    database(1, "1024Mi"),
    /cannot resize volumes from 5Gi to 1024Mi: .*\n.*fix: set the size to 5Gi or more/,
  ],
  [
    "smaller volumes of a queue",
    queue(1, "1Gi"),
    queue(1, "512Mi"),
    /cannot resize volumes from 1Gi to 512Mi/,
  ],
  [
    "a smaller claim",
    claim("10Gi"),
    claim("10G"),
    /PersistentVolumeClaim openstack\/it .*cannot resize volumes from 10Gi/s,
  ],
  [
    "fewer brokers",
    queue(3),
    queue(1),
    /cannot scale down from 3 to 1 RabbitMQ nodes: .*\n.*genestack:queue.replicas to 3/,
  ],
  [
    "another StorageClass",
    database(1, "5Gi", "fast"),
    database(1, "5Gi", "slow"),
    /cannot move volumes from StorageClass fast to StorageClass slow: .*\n.*genestack:storageClass to "fast"/,
  ],
  [
    "a smaller OVN cluster",
    statefulSet("ovn-sb", 5),
    statefulSet("ovn-sb", 3),
    /from 5 to 3 OVN database replicas: .*\n.*servers to 1 for one update, and then to 3/,
  ],
  ["a first StorageClass", queue(1), queue(1, "5Gi", "fast"), /genestack:storageClass to ""/],
] as const)
  test(`is refused, with the fix: ${what}`, () =>
    assert.throws(() => checkChange(before, after), { name: "UserError", message }));

test("a volume whose StorageClass has no growth keeps its size", () => {
  const named = (object: KubeObject, name: string) => ({ ...object, metadata: { name } });
  const fixed = { "storage-database-0": "disks", "persistence-queue-server-0": "disks", images: "files" };
  for (const [name, sized, why] of [
    ["database", (size: string) => database(3, size), /StorageClass disks does not allow volume expansion/],
    ["queue", (size: string) => queue(3, size), /StorageClass disks/],
    ["images", claim, /StorageClass files/],
  ] as const) {
    const change = (after: string, volumes?: Record<string, string>) =>
      checkChange(named(sized("50Gi"), name), named(sized(after), name), volumes);
    change("50Gi", fixed);
    change("60Gi", { other: "disks" });
    assert.throws(() => change("60Gi", fixed), { name: "UserError", message: why });
  }
});

test("all that is wrong with an object is said at once", () => {
  assert.throws(
    () => checkChange(database(3, "50Gi", "a"), database(1, "5Gi", "b")),
    ({ message }: Error) => message.match(/fix: /g)?.length === 3,
  );
});

// The mocks of the SDK know nothing of hooks.
test("the engine asks before it changes such an object, and in previews too", async () => {
  const { MockMonitor } = mocks as any;
  const hooks: { name: string; onDryRun: boolean }[] = [];
  const bound: Record<string, string[]> = {};
  MockMonitor.prototype.registerResourceHook = (request: any, done: (error: null, reply: object) => void) => {
    hooks.push({ name: request.getName(), onDryRun: request.getOnDryRun() });
    done(null, {});
  };
  const { registerResource } = MockMonitor.prototype;
  MockMonitor.prototype.registerResource = function (request: any, done: unknown) {
    bound[request.getName()] = request.getHooks()?.getBeforeUpdateList() ?? [];
    return registerResource.call(this, request, done);
  };
  await pulumi.runtime.setMocks({
    newResource: ({ name, inputs }) => ({ id: name, state: inputs }),
    call: () => ({}),
  });
  const cloud = new pulumi.ComponentResource(
    "genestack:index:Cloud",
    "cloud",
    {},
    { transformations: [refuseImpossibleChanges(async () => ({}))] },
  );
  const parts = new pulumi.ComponentResource("genestack:part", "part", {}, { parent: cloud });
  registerObject("database", database(1), { parent: parts });
  registerObject("service", object("v1", "Service", {}), { parent: parts });
  setFields("claim", claim("1Gi"), { parent: parts });
  await pulumi.runtime.disconnect();
  assert.equal(hooks.length, 1);
  const { name, onDryRun } = hooks[0]!;
  assert.equal(onDryRun, true);
  assert.deepEqual(bound, { cloud: [], part: [], database: [name], service: [], claim: [name] });
});

const withImage = (server: KubeObject, image: string) => ({ ...server, spec: { ...server.spec, image } });

for (const [server, from, to, message] of [
  [
    database(3),
    "mariadb:12.3.2",
    "mariadb:11.8.6",
    /12\.3 to 11\.8.*mariadb:12\.3\.2 in genestack:database/s,
  ],
  [database(1), "example.org:5000/mariadb:10.11@sha256:12", "mariadb:10.6", /10\.11 to 10\.6/],
  [queue(3), "rabbitmq:4.1-management", "rabbitmq:4.0.9-management", /4\.1 to 4\.0.*genestack:queue/s],
] as const)
  test(`${to} can be upgraded to ${from}, and downgraded only with the annotation`, () => {
    const [newer, older] = [withImage(server, from), withImage(server, to)];
    assert.doesNotThrow(() => checkChange(older, newer));
    assert.throws(() => checkChange(newer, older), message);
    const metadata = { ...older.metadata, annotations: { "genestack.io/allow-downgrade": "true" } };
    assert.doesNotThrow(() => checkChange(newer, { ...older, metadata }));
  });

for (const from of ["mariadb:11.8.6", "mariadb:latest", "mariadb@sha256:12", "mariadb-server:2025.1"])
  test(`${from} to mariadb:11.8 is no downgrade`, () => {
    assert.doesNotThrow(() =>
      checkChange(withImage(database(1), from), withImage(database(1), "mariadb:11.8")),
    );
  });
