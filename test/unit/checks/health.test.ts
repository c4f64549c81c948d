import assert from "node:assert/strict";
import { test } from "node:test";
import { recentBackup } from "../../../components/checks/health/backups";
import { heartbeats } from "../../../components/checks/health/heartbeats";
import { volumeSpace } from "../../../components/checks/health/volumes";
import { quorum, workloadsReady } from "../../../components/checks/health/workloads";

const whats = async (check, inputs) => (await check.run(inputs)).map(({ what }) => what);
const answer = (items) => async () => JSON.stringify({ items });

const statefulSet = (name, replicas, readyReplicas, metadata = {}) => ({
  kind: "StatefulSet",
  metadata: { name, namespace: "openstack", labels: { "app.kubernetes.io/name": name }, ...metadata },
  spec: { replicas, selector: { matchLabels: { app: name } } },
  status: { readyReplicas },
});

test("A workload that lacks pods is named with the cause", async () => {
  const waiting = { reason: "ImagePullBackOff", message: "no such image" };
  const pod = {
    metadata: { name: "engine-1", namespace: "openstack", labels: { app: "engine" } },
    status: { containerStatuses: [{ state: { waiting } }] },
  };
  const workloads = [statefulSet("engine", 2, 1), statefulSet("healthy", 2, 2)];
  assert.deepEqual(await whats(workloadsReady, { workloads, daemonSets: [], kubectl: answer([pod]) }), [
    "statefulset/engine has 1 of 2 pods ready (engine-1: ImagePullBackOff: no such image)",
  ]);
});

test("A workload without replicas is a problem, unless the stack declares it so", async () => {
  const scaledBy = (manager) =>
    statefulSet(manager, 0, undefined, {
      managedFields: [{ manager, fieldsV1: { "f:spec": { "f:replicas": {} } } }],
    });
  const workloads = [scaledBy("kubectl"), scaledBy("pulumi-kubernetes-0123")];
  assert.deepEqual(await whats(workloadsReady, { workloads, daemonSets: [] }), [
    "statefulset/kubectl was scaled to 0 outside the stack",
  ]);
});

test("A cluster needs more than half of its members", async () => {
  const workloads = [
    statefulSet("database", 3, 2),
    statefulSet("queue-server", 3, 1),
    statefulSet("other", 3, 0),
  ];
  assert.deepEqual(await whats(quorum, { workloads }), [
    "RabbitMQ has no quorum: 1 of its 3 members are ready",
  ]);
});

test("Enabled services without a heartbeat are named, by the cloud's own service_down_time", async () => {
  const rows = ["a\tnova-compute\tenabled\t0", "b\tnova-compute\tdisabled\t0", "c\tnova-compute\tenabled\t1"];
  const kubectl = async ([verb], options) => {
    if (verb === "get") return answer([{ data: { "nova.conf": "[DEFAULT]\nservice_down_time = 180\n" } }])();
    assert.match(options.input, /INTERVAL 180 SECOND/);
    return rows.join("\n");
  };
  assert.deepEqual(await whats(heartbeats, { workloads: [statefulSet("nova", 1, 1)], kubectl }), [
    "nova-compute is down on a",
  ]);
});

test("Backups that are suspended, failed or stuck are reported", async () => {
  const ago = (hours) => new Date(Date.now() - hours * 3600_000).toISOString();
  const of = async (spec, status) =>
    (await whats(recentBackup, { cronJobs: [{ metadata: { name: "backup-points" }, spec, status }] })).join();
  assert.equal(await of({}, undefined), "");
  assert.equal(await of({}, { lastScheduleTime: ago(3), lastSuccessfulTime: ago(2) }), "");
  assert.equal(await of({}, { lastScheduleTime: ago(0.5), active: [{}] }), "");
  assert.match(await of({ suspend: true }, {}), /is suspended/);
  assert.match(await of({}, { lastScheduleTime: ago(2), lastSuccessfulTime: ago(26) }), /has failed/);
  assert.match(await of({}, { lastScheduleTime: ago(2), active: [{}] }), /has not finished/);
});

test("Only the ready nodes that hold volumes are asked how full these are", async () => {
  const node = (name, status) => ({
    metadata: { name },
    status: { conditions: [{ type: "Ready", status }] },
  });
  const volume = (name, usedBytes) => ({
    pvcRef: { name, namespace: "openstack" },
    usedBytes,
    availableBytes: 100 - usedBytes,
  });
  const kubectl = async ([, what]) => {
    assert.match(what, /nodes\/control\//);
    return JSON.stringify({ pods: [{}, { volume: [volume("full", 90), volume("fine", 80), {}] }] });
  };
  const nodes = [node("control", "True"), node("lost", "Unknown"), node("compute", "True")];
  const pod = (nodeName, volumes) => ({ spec: { nodeName, volumes } });
  const claim = { persistentVolumeClaim: {} };
  const pods = [pod("control", [claim]), pod("lost", [claim]), pod("compute", [{}]), pod("compute")];
  assert.deepEqual(await whats(volumeSpace, { nodes, pods, kubectl }), ["the volume full is 90 % full"]);
});
