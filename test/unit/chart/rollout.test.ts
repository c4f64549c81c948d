import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import timers, { setImmediate } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import * as mocks from "@pulumi/pulumi/runtime/mocks";
import { awaitRollouts } from "../../../components/chart";
import { waitFor } from "../../../components/chart/wait";
import { deferred } from "../../../lib/deferred";

const { PATH } = process.env;
let folder: string;
let asked: string;
let transform: pulumi.ResourceTransformation;
let existing: any[] = [];

before(async () => {
  folder = mkdtempSync(join(tmpdir(), "genestack-rollout-"));
  asked = join(folder, "asked");
  writeFileSync(
    join(folder, "kubectl"),
    `#!/bin/sh\n[ $1 != config ] || exit 0\nshift\necho "$@" >>${asked}\ncase $3 in */stuck) echo timed out >&2; exit 1; esac\n`,
  );
  chmodSync(join(folder, "kubectl"), 0o755);
  process.env.PATH = `${folder}:${PATH}`;
  // They know nothing of hooks.
  const { MockMonitor } = mocks as any;
  MockMonitor.prototype.registerResourceHook = (_: unknown, done: (error: null, reply: object) => void) =>
    done(null, {});
  await pulumi.runtime.setMocks({ newResource: ({ name }) => ({ id: name, state: {} }), call: () => ({}) });
  transform = awaitRollouts(undefined, async () => existing);
});
after(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

const workload = (kind: string, spec = {}, metadata = {}) => ({
  apiVersion: "apps/v1",
  kind,
  metadata: { name: "it", namespace: "ns", ...metadata },
  spec,
});

/** Waits for a workload as its dependents do, and returns kubectl's arguments if it was called. */
async function register(props: any, isChanged: boolean, opts = {}) {
  rmSync(asked, { force: true });
  const urn = randomUUID();
  const step = deferred<string>();
  const resource = { urn: { apply: (callback: any) => step.promise.then(callback) } };
  const given: any = { resource, type: `kubernetes:${props.apiVersion}:${props.kind}`, props, opts };
  const hooks: any[] = transform(given)?.opts.hooks?.afterUpdate ?? [];
  if (isChanged) for (const hook of hooks) await hook.callback({ urn, newInputs: props });
  await setImmediate();
  assert.ok(!existsSync(asked), "waiting in the hook stops the whole update");
  step.resolve(urn);
  await resource.urn;
  return existsSync(asked) ? readFileSync(asked, "utf8").trim() : undefined;
}

const update = (kind: string, spec = {}, metadata = {}, opts = {}) =>
  register(workload(kind, spec, metadata), true, opts);

test("An unchanged workload is awaited only if its last rollout is unfinished", async () => {
  const waits = async (kind: string, status: object, metadata = {}) => {
    existing = [{ ...workload(kind, {}, metadata), status }];
    return (await register(workload(kind), false)) !== undefined;
  };
  const progressing = (reason: string) => ({
    readyReplicas: 0,
    conditions: [{ type: "Progressing", reason }],
  });
  const failed = progressing("ProgressDeadlineExceeded");
  assert.equal(await waits("Deployment", progressing("NewReplicaSetAvailable")), false);
  assert.equal(await waits("Deployment", progressing("ReplicaSetUpdated")), true);
  assert.equal(await waits("Deployment", failed), true);
  assert.equal(await waits("Deployment", failed, { name: "another" }), false);
  assert.equal(await waits("Deployment", failed, { annotations: { "pulumi.com/skipAwait": "true" } }), false);
  assert.equal(await waits("StatefulSet", { currentRevision: "a", updateRevision: "b" }), true);
  assert.equal(await waits("StatefulSet", { currentRevision: "b", updateRevision: "b" }), false);
});

test("A Deployment that is already past its progress deadline gets the whole timeout to recover", async () => {
  const status = { conditions: [{ type: "Progressing", reason: "ProgressDeadlineExceeded" }] };
  existing = [{ ...workload("Deployment"), status }];
  for (const isChanged of [false, true])
    assert.deepEqual((await register(workload("Deployment"), isChanged))!.split("\n"), [
      "wait deployment/it --namespace=ns --for=condition=Progressing --timeout=15m",
      "rollout status deployment/it --namespace=ns --timeout=15m",
    ]);
  existing = [];
});

test("An update waits for the rollouts of Deployments and StatefulSets", async () => {
  assert.equal(await update("Deployment"), "rollout status deployment/it --namespace=ns --timeout=15m");
  assert.equal(await update("StatefulSet"), "rollout status statefulset/it --namespace=ns --timeout=20m");
  assert.equal(await update("DaemonSet"), undefined);
});

test("The wait includes a long grace period", async () => {
  const template = { spec: { terminationGracePeriodSeconds: 3600 } };
  assert.match((await update("StatefulSet", { template }))!, /--timeout=79m$/);
});

test("A timeout in the resource's options or its annotation replaces the default", async () => {
  const annotations = { "pulumi.com/timeoutSeconds": "7200" };
  const opts = { customTimeouts: { update: "3h" } };
  assert.match((await update("Deployment", {}, { annotations }, opts))!, /--timeout=3h$/);
  assert.match((await update("Deployment", {}, { annotations }))!, /--timeout=7200s$/);
});

test("Manual rollouts, and those with a wait of their own, are not awaited", async () => {
  assert.equal(await update("StatefulSet", { updateStrategy: { type: "OnDelete" } }), undefined);
  assert.equal(await update("Deployment", { paused: true }), undefined);
  for (const annotations of [{ "pulumi.com/skipAwait": "true" }, { "pulumi.com/waitFor": "condition=A" }])
    assert.equal(await update("Deployment", {}, { annotations }), undefined);
});

test("A rollout that fails is named, with its cause and the fix", () =>
  assert.rejects(
    update("Deployment", {}, { name: "stuck" }),
    /deployment\/stuck did not finish: timed out\n.*fix: .*kubectl rollout status deployment\/stuck/,
  ));

function server(apiVersion, kind, annotations = {}) {
  const metadata = { annotations: { "pulumi.com/waitFor": waitFor({ apiVersion, kind }), ...annotations } };
  return { ...workload(kind, {}, metadata), apiVersion };
}
const mariadb = (annotations = {}) => server("k8s.mariadb.com/v1alpha1", "MariaDB", annotations);
const rabbitmq = server("rabbitmq.com/v1beta1", "RabbitmqCluster");

test("An update waits for a server's rollout, after a pause for mariadb-operator", async (context) => {
  const sleep = context.mock.method(timers, "setTimeout", async () => assert.ok(!existsSync(asked)));
  assert.deepEqual((await register(mariadb(), true))!.split("\n"), [
    "wait mariadb/it --namespace=ns --for=condition=Updated --timeout=20m",
    "wait mariadb/it --namespace=ns --for=condition=Ready --timeout=20m",
  ]);
  assert.equal(
    await register(rabbitmq, true),
    "rollout status statefulset/it-server --namespace=ns --timeout=15m",
  );
  assert.equal(await register(mariadb({ "pulumi.com/waitFor": "condition=A" }), true), undefined);
  assert.equal(sleep.mock.callCount(), 1);
});

test("An unchanged server is awaited only while its pods have different revisions", async () => {
  const waits = async (server, name, spec, status) => {
    existing = [server, { ...workload("StatefulSet", spec, { name }), status }];
    return (await register(server, false)) !== undefined;
  };
  const galera = { replicas: 3, updateStrategy: { type: "OnDelete" } };
  const revisions = { currentRevision: "a", updateRevision: "b" };
  const galeraWaits = (reason, updatedReplicas) => {
    const status = { conditions: [{ type: "Updated", reason }] };
    return waits({ ...mariadb(), status }, "it", galera, { ...revisions, updatedReplicas });
  };
  assert.equal(await galeraWaits("Updating", 1), true);
  assert.equal(await galeraWaits("Updated", 3), false);
  // A node is lost: its pod is terminating, and the operator starts no rollout.
  assert.equal(await galeraWaits("Updated", 2), false);
  assert.equal(await galeraWaits("PendingUpdate", undefined), false);
  assert.equal(await waits(mariadb(), "it", {}, revisions), true);
  assert.equal(await waits(mariadb({ "pulumi.com/skipAwait": "true" }), "it", {}, revisions), false);
  assert.equal(await waits(rabbitmq, "it-server", {}, revisions), true);
  assert.equal(await waits(rabbitmq, "it", {}, revisions), false);
});
