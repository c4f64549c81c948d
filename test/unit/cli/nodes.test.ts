import assert from "node:assert/strict";
import { test } from "node:test";
import type { NodeState } from "../../../cli/nodes/inspect";
import { lvmBackends } from "../../../cli/nodes/kubernetes";
import { deselectedBy, planLabels } from "../../../cli/nodes/labels";
import { drainPlan, removePlan, undrainPlan } from "../../../cli/nodes/plans";
import { backend } from "../../../components/openstack/cinder/backends";
import { run } from "./run";
import { calls, give, useStubs } from "./stubs";

useStubs();

const node: NodeState = {
  name: "compute-7",
  isReady: true,
  service: { isUp: true, isEnabled: false, disabledByOthers: null },
  agents: ["ovn-controller"],
  instances: [{ id: "1", name: "web\n\x1b[2J", status: "ACTIVE", isOnNode: true, step: "live-migrate" }],
  staleMigrations: [],
  softDeleted: [],
  aggregates: [],
  hasOtherHypervisor: true,
  hasOtherGateway: true,
  gatewayPorts: ["cr-lrp-1"],
  outdatedPods: [{ apiVersion: "v1", kind: "Pod", metadata: { name: "ovn-vswitchd-x" } }],
  lvmBackends: [],
  isScaleDownDisabled: false,
  labels: { keys: ["compute"], siteDaemonSets: [], computeStays: false, networkStays: false },
};
const down = { ...node.service!, isUp: false };
const openstack = async () => node;

test("Bad arguments are refused before the cluster is called", async () => {
  await assert.rejects(run("node", "drain", "a,b", "-y"), /not a node's name/);
  await assert.rejects(run("node", "drain", "a", "-y", "--timeout=1h"), /number of seconds/);
  await assert.rejects(run("node", "remove", "a"), /pass --yes/);
  assert.equal(calls(), "");
});

test("A plan is blocked if instances or gateways have nowhere to go", () => {
  for (const plan of [drainPlan, removePlan]) {
    const blockers = (change: Partial<NodeState>) => plan({ ...node, ...change }, openstack).blockers.join();
    assert.equal(blockers({}), "");
    assert.equal(
      blockers({ hasOtherHypervisor: false }),
      String.raw`instance 1 "web\n\u001b[2J" (ACTIVE): no other compute node is up and enabled`,
    );
    assert.match(blockers({ hasOtherGateway: false }), /cr-lrp-1: no other gateway/);
    assert.match(blockers({ service: down }), /evacuate/);
  }
  assert.match(undrainPlan({ ...node, isReady: false }, openstack).blockers.join(), /not ready/);
});

test("On a node that is down, evacuation is advised only where Nova accepts it and no second copy results", () => {
  const blocker = (change) =>
    removePlan(
      { ...node, service: down, instances: [{ ...node.instances[0], ...change }] },
      openstack,
    ).blockers.join();
  assert.match(blocker({ status: "SHUTOFF" }), /power the node off and evacuate/);
  assert.match(blocker({ status: "SUSPENDED", blocker: "resume it" }), /set the instance's state to error/);
  assert.match(blocker({ status: "VERIFY_RESIZE", isOnNode: false }), /give up the instance's migration/);
  assert.match(blocker({ isBound: true }), /affinity group first/);
  assert.match(blocker({ hasMoved: true, blocker: "it has moved" }), /\(ACTIVE\): it has moved$/);
});

test("A removal ends by giving the node up to the cluster autoscaler, which a drain does not", async () => {
  const protectedNode = { ...node, isScaleDownDisabled: true };
  await removePlan(protectedNode, openstack).steps.at(-1)!.run();
  assert.match(calls(), /annotate node compute-7 cluster-autoscaler.kubernetes.io\/scale-down-disabled-/);
  assert.doesNotMatch(JSON.stringify(drainPlan(protectedNode, openstack)), /autoscaler/);
});

test("A host of Blazar is not removed, and a removal names the aggregates that the node leaves", () => {
  const aggregates = [
    { name: "rack-7", isBlazars: false },
    { name: "freepool", isBlazars: true },
  ];
  const { blockers, warnings } = removePlan({ ...node, aggregates }, openstack);
  assert.match(blockers.join(), /`openstack reservation host delete compute-7`$/);
  assert.match(warnings.join(), /^the node leaves the aggregate "rack-7", [^"]*$/);
  assert.deepEqual(removePlan({ ...node, aggregates: aggregates.slice(0, 1) }, openstack).blockers, []);
  assert.deepEqual(drainPlan({ ...node, aggregates }, openstack).blockers, []);
});

test("An undrain confirms the cold migration of an interrupted drain, and reports if it cannot", async () => {
  const left = { ...node.instances[0]!, status: "RESIZE", step: "confirm" as const };
  const actions: string[] = [];
  const lastStep = (instances) =>
    undrainPlan({ ...node, instances: [left] }, async (...asked) => {
      actions.push(...asked);
      return { ...node, instances };
    }).steps.at(-1)!;
  await lastStep([{ ...left, id: "2", blocker: "resume it" }]).run();
  assert.deepEqual(actions, ["confirm"]);
  await assert.rejects(lastStep([{ ...left, blocker: "still resize_finish" }]).run(), /still resize_finish/);
  assert.equal(undrainPlan(node, openstack).steps.at(-1)!.title, "Enable nova-compute");
});

test("A drain fails if the node was enabled meanwhile", async () => {
  const empty = { ...node, isReady: false, instances: [] };
  const verify = (isEnabled) =>
    drainPlan(empty, async () => ({ ...empty, service: { ...down, isEnabled } }))
      .steps.at(-1)!
      .run();
  await verify(false);
  await assert.rejects(verify(true), /compute-7 was enabled again during the drain/);
});

test("A stale migration blocks a removal, but not a drain", () => {
  const crashed = {
    ...node,
    instances: [],
    staleMigrations: [{ id: "m", instance: "i", status: "running" }],
  };
  assert.match(
    removePlan(crashed, openstack).blockers.join(),
    /^migration m of instance i is still "running"/,
  );
  assert.deepEqual(drainPlan(crashed, openstack).blockers, []);
});

test("A soft-deleted instance blocks a removal, but not a drain", () => {
  const state = { ...node, softDeleted: ["i"] };
  assert.match(removePlan(state, openstack).blockers.join(), /^instance i \(SOFT_DELETED\): restore it/);
  assert.deepEqual(drainPlan(state, openstack).blockers, []);
});

test("A removal warns if the node stays a network node", () => {
  const { steps, warnings } = removePlan(
    { ...node, labels: { ...node.labels!, networkStays: true } },
    openstack,
  );
  assert.doesNotMatch(steps.map(({ title }) => title).join(), /gateways|Neutron/);
  assert.match(warnings.join(), /^the node keeps its gateways and Neutron agents/);
});

test("A drain and a removal warn of the node's LVM backends", async () => {
  const pod = (name: string, settings: any) => {
    const volumes = Object.values(backend("any", settings).access.volumes!);
    return {
      metadata: { name },
      spec: { volumes: volumes.map(({ host }: any) => ({ hostPath: host && { path: host } })) },
    };
  };
  const lvm = { type: "lvm", volumeGroup: "cinder", nodes: {} };
  const san = { type: "driver", options: {} };
  give("pods", {
    items: [
      pod("cinder-volume-disks-0-0", lvm),
      pod("cinder-volume-san-0", san),
      pod("cinder-backup-0", lvm),
    ],
  });
  give("fault", 'if [ "$2" = pods ]; then exec cat pods; fi');
  const found = await lvmBackends(node.name);
  assert.deepEqual(found, ["disks-0"]);
  assert.match(calls(), /spec\.nodeName=compute-7/);
  for (const plan of [drainPlan, removePlan]) {
    assert.deepEqual(plan(node, openstack).warnings, []);
    const { warnings, blockers } = plan({ ...node, lvmBackends: found }, openstack);
    assert.match(warnings.join(), /LVM backend disks-0 stay on this node/);
    assert.deepEqual(blockers, []);
  }
});

test("No pod is replaced and no label removed under an instance that has arrived since the plan", async () => {
  const steps = [drainPlan, removePlan].flatMap((plan) => plan({ ...node, instances: [] }, openstack).steps);
  for (const title of [/^Replace/, /^Remove/])
    await assert.rejects(steps.find((step) => title.test(step.title))!.run(), /is not drained/);
  assert.equal(calls(), "");
});

test("Only the labels that select nothing but node agents are removed", () => {
  const workload = (kind: string, name: string, spec: object): any => ({
    kind,
    metadata: { name },
    spec: { template: { spec } },
  });
  const labels = { compute: "yes", network: "yes", "kubernetes.io/os": "linux", rack: "7" };
  const nodeSelectorTerms = ["compute", "network"].map((key) => ({
    matchExpressions: [{ key, operator: "In", values: ["yes"] }],
  }));
  const agents = [
    workload("DaemonSet", "nova-compute", { nodeSelector: { compute: "yes", "kubernetes.io/os": "linux" } }),
    workload("DaemonSet", "ovn-vswitchd", {
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
    }),
  ];
  assert.deepEqual(planLabels(agents, labels), {
    keys: ["compute", "network"],
    computeStays: false,
    networkStays: false,
  });
  const api = workload("Deployment", "nova-api", { nodeSelector: { network: "yes" } });
  assert.deepEqual(planLabels([...agents, api], labels), {
    keys: ["compute"],
    computeStays: false,
    networkStays: true,
  });
  assert.equal(planLabels([workload("DaemonSet", "nova-compute", {})], labels).computeStays, true);
});

test("A removal warns of the site's DaemonSets that lose the node with its labels", () => {
  const daemonSet = (name: string, spec: object): any => ({
    metadata: { namespace: "site", name },
    spec: { template: { spec } },
  });
  const needing = (...keys: string[]) => {
    const nodeSelectorTerms = keys.map((key) => ({ matchExpressions: [{ key, operator: "Exists" }] }));
    return {
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
    };
  };
  const labeled: any = { metadata: { name: node.name, labels: { compute: "yes", rack: "7" } } };
  const siteDaemonSets = deselectedBy(["compute"], labeled, [
    daemonSet("csi", { nodeSelector: { compute: "yes" } }),
    daemonSet("cni", needing("compute")),
    daemonSet("has-alternative", needing("compute", "rack")),
    daemonSet("elsewhere", { nodeSelector: { compute: "yes", rack: "8" } }),
    daemonSet("everywhere", {}),
  ]);
  assert.deepEqual(siteDaemonSets, ["site/csi", "site/cni"]);
  const state = { ...node, labels: { ...node.labels!, siteDaemonSets } };
  assert.match(removePlan(state, openstack).warnings.join(), /^DaemonSet site\/csi also needs .*site\/cni/);
  assert.deepEqual(drainPlan(state, openstack).warnings, []);
});
