import assert from "node:assert/strict";
import { test } from "node:test";
import { resumeAgents, stopSupersededAgents } from "../../../components/update/superseded-agents";
import { canRunOn } from "../../../lib/kube/scheduling";
import { placementFindings } from "../../support/checks";
import { goldenObjects } from "../../support/golden";

const base: any[] = goldenObjects("base").filter(({ kind }) => /Set$|Deployment/.test(kind));
const roles = { "openstack-compute-node": "enabled", "openstack-network-node": "enabled" };
const node = (name: string, spec = {}, annotations = {}): any => ({
  metadata: { name, labels: { ...roles, host: name }, annotations },
  spec,
});
const named = (name: string) => base.find(({ metadata }) => metadata.name === name);
const without = (name: string) => base.filter(({ metadata }) => !metadata.name.startsWith(name));
const onHost = (host: string) => ({ nodeSelector: { host } });

/** A workload of `base`, with these fields in its pod. */
function changed(name: string, pod: object, newName = name) {
  const workload = structuredClone(named(name));
  workload.metadata.name = newName;
  Object.assign(workload.spec.template.spec, pod);
  return workload;
}
const baseWith = (name: string, pod: object) => [...without(name), changed(name, pod)];

/** Node a has three instances and the LVM backend's pod, and b is empty. */
async function refusals(rendered: any[], options: any = {}) {
  const { running = base, nodes = [node("a"), node("b")], rows = "None\t4\na\t3\n" } = options;
  const kubectl = async ([verb]) => {
    if (verb === "exec") return rows ?? Promise.reject(new Error("no pod is running"));
    return JSON.stringify({ items: [{ spec: { nodeName: "a" } }] });
  };
  const daemonSets = running.filter(({ kind }) => kind === "DaemonSet");
  const workloads = running.filter(({ kind }) => kind !== "DaemonSet");
  return (await placementFindings({ nodes, daemonSets, workloads }, rendered, kubectl)).map(
    ({ what }) => what,
  );
}

const stranded = (agent: string) => [`the update removes ${agent} from nodes with instances (3): a`];

for (const [daemonSet, agent] of Object.entries({
  "nova-compute": "nova-compute",
  "nova-libvirt": "libvirt",
  "ovn-vswitchd": "Open vSwitch",
  "ovn-ovsdb": "Open vSwitch's database",
  "ovn-controller": "ovn-controller",
  "neutron-metadata-agent": "the metadata agent",
}))
  test(`${daemonSet} may leave only nodes without instances`, async () => {
    assert.deepEqual(await refusals(baseWith(daemonSet, onHost("a"))), []);
    assert.deepEqual(await refusals(baseWith(daemonSet, onHost("b"))), stranded(agent));
  });

test("the fake driver cannot replace libvirt under instances, but a service can be removed", async () => {
  assert.deepEqual(await refusals(without("nova-libvirt")), stranded("libvirt"));
  assert.deepEqual(await refusals(without("nova")), []);
});

test("a node may change its compute group", async () => {
  const grouped = [
    ...baseWith("nova-compute", onHost("b")),
    changed("nova-compute", onHost("a"), "nova-compute-gpu"),
  ];
  assert.deepEqual(await refusals(grouped), []);
  assert.deepEqual(await refusals(base, { running: grouped }), []);
});

test("a toleration that a node needs stays, and a new taint does not block updates", async () => {
  const nodes = [node("a", { taints: [{ key: "dedicated", effect: "NoExecute" }] })];
  const running = baseWith("nova-libvirt", { tolerations: [{ key: "", operator: "Exists" }] });
  assert.deepEqual(await refusals(base, { nodes, running }), stranded("libvirt"));
  assert.deepEqual(await refusals(base, { nodes }), []);
});

test("while Nova is down, only an abandoned node may be deselected", async () => {
  const rendered = baseWith("nova-compute", onHost("b"));
  assert.deepEqual(await refusals(base, { rows: null }), []);
  assert.match((await refusals(rendered, { rows: null }))[0], /cannot count them: no pod is running\): a$/);
  const nodes = [node("a", {}, { "genestack.io/abandon": "true" })];
  assert.deepEqual(await refusals(rendered, { rows: null, nodes }), []);
  assert.deepEqual(await refusals(rendered, { rows: null, running: without("nova-conductor") }), []);
});

test("routers keep at least one gateway node", async () => {
  const gatewayOn = (host: string) => [
    ...baseWith("ovn-controller", { initContainers: [{ command: ["host"] }] }),
    changed("ovn-controller", onHost(host), "ovn-gateway"),
  ];
  assert.deepEqual(await refusals(gatewayOn("b"), { rows: "routers\t2" }), []);
  assert.deepEqual(await refusals(gatewayOn("typo"), { rows: "routers\t0" }), []);
  assert.deepEqual(await refusals(gatewayOn("typo"), { rows: "routers\t2" }), [
    "the update removes all gateway nodes of the routers with an external gateway (2): a, b",
  ]);
});

test("an LVM backend with volumes stays on the node of its pod", async () => {
  const volumes = [{ hostPath: { path: "/run/lvm" } }];
  const withLvm = (pod: object) => [
    ...base,
    changed("cinder-scheduler", { ...pod, volumes }, "cinder-volume-slow"),
  ];
  const moveTo = (host: string, rows: string) =>
    refusals(withLvm(onHost(host)), { running: withLvm({}), rows });
  assert.deepEqual(await moveTo("a", "slow\t5"), []);
  assert.deepEqual(await moveTo("b", "other\t5"), []);
  assert.deepEqual(await moveTo("b", "slow\t5"), [
    "the update moves Cinder's LVM backend slow off the node with its volumes (5): a",
  ]);
});

test("node affinity is evaluated as the scheduler does", () => {
  const matches = (...nodeSelectorTerms: object[]) => {
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
    return canRunOn({ affinity: { nodeAffinity } }, node("7"));
  };
  for (const [operator, values, withLabel, withoutLabel] of [
    ["In", ["7", ""], true, false],
    ["NotIn", ["7"], false, true],
    ["Exists", undefined, true, false],
    ["DoesNotExist", undefined, false, true],
    ["Gt", ["7"], false, false],
    ["Lt", ["10"], true, false],
  ]) {
    const results = ["host", "absent"].map((key) =>
      matches({ matchExpressions: [{ key, operator, values }] }),
    );
    assert.deepEqual(results, [withLabel, withoutLabel], operator as string);
  }
  assert.ok(!matches({}));
  assert.ok(matches({}, { matchFields: [{ key: "metadata.name", operator: "In", values: ["7"] }] }));
});

/** The DaemonSets that a step patches, with their new selectors. */
async function patchedBy(step, daemonSets: any[], rendered = base) {
  const patched = {};
  const kubectl = async ([, name, ...flags]) => {
    patched[name] = JSON.parse(flags.at(-1)!.replace("--patch=", "")).spec.template.spec.nodeSelector;
  };
  await step({ nodes: [node("a"), node("b")], daemonSets, rendered, kubectl });
  return patched;
}

test("a DaemonSet stops only the removed agents of its own kind that share its nodes", async () => {
  const running = [
    named("nova-compute"),
    changed("nova-compute", onHost("a"), "nova-compute-removed"),
    changed("nova-compute", onHost("b"), "nova-compute-elsewhere"),
    changed("ovn-controller", {}, "ovn-gateway"),
  ];
  const stoppedBy = (successor) =>
    patchedBy((handover) => stopSupersededAgents(successor, handover), running);
  assert.deepEqual(await stoppedBy(changed("nova-compute", onHost("a"))), {
    "daemonset/nova-compute-removed": { "genestack.io/superseded": "true" },
  });
  assert.deepEqual(await stoppedBy(named("cache-proxy")), {});
});

test("a stopped agent resumes only if the stack has it again", async () => {
  const stopped = changed(
    "ovn-controller",
    { nodeSelector: { "genestack.io/superseded": "true" } },
    "ovn-gateway",
  );
  const running = [named("ovn-controller"), stopped];
  assert.deepEqual(await patchedBy(resumeAgents, running), {});
  assert.deepEqual(await patchedBy(resumeAgents, running, running), {
    "daemonset/ovn-gateway": { "genestack.io/superseded": null },
  });
});
