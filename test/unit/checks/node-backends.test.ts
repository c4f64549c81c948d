import assert from "node:assert/strict";
import { test } from "node:test";
import { configMapsOf } from "../../../components/chart/object";
import { poolVariable } from "../../../components/openstack/nova/ceph";
import { placementFindings } from "../../support/checks";
import { ovnObjects, serviceObjects } from "../../support/golden";

const base: any[] = [...serviceObjects("base"), ...ovnObjects("base")];
const named = (objects, name) =>
  objects.find(({ kind, metadata }) => kind === "DaemonSet" && metadata.name === name);
const podOf = (objects, name) => named(objects, name).spec.template.spec;

const roles = { "openstack-compute-node": "enabled", "openstack-network-node": "enabled" };
const node = (name, annotations = {}) => ({
  metadata: { name, labels: { ...roles, host: name }, annotations },
});

/** Node a has three instances, and b is empty. */
async function refusals(running, rendered, nodes: any[] = [node("a"), node("b")]) {
  const ofKind = (pattern) => running.filter(({ kind }) => pattern.test(kind));
  const kubectl = async ([verb, kinds]) =>
    verb === "exec"
      ? "a\t3\n"
      : JSON.stringify({ items: ofKind(kinds.includes("pods") ? /ConfigMap|^Pod$/ : /ConfigMap/) });
  const cluster = { nodes, daemonSets: ofKind(/DaemonSet/), workloads: ofKind(/StatefulSet|Deployment/) };
  return (await placementFindings(cluster, rendered, kubectl)).map(({ what }) => what);
}

const refused = (change) => [`the update changes the ${change} on nodes with instances (3): a`];

function withUserspace(status?) {
  const objects = structuredClone(base);
  const { command } = podOf(objects, "ovn-vswitchd").initContainers.find(({ name }) => name === "datapath");
  command[command.indexOf("system")] = "userspace";
  named(objects, "ovn-vswitchd").status = status;
  return objects;
}

test("The datapath changes only on nodes without instances, or if it has never worked", async () => {
  assert.deepEqual(await refusals(base, base), []);
  assert.deepEqual(
    await refusals(base, withUserspace()),
    refused("Open vSwitch datapath from system to userspace"),
  );
  const exempt = [node("a", { "genestack.io/abandon": "true" }), node("b")];
  assert.deepEqual(await refusals(base, withUserspace(), exempt), []);
  assert.deepEqual(await refusals(withUserspace({ numberReady: 0 }), base), []);
});

/** With a compute group for one host, which has these options of [libvirt]. */
function withGroup(host, options, env: object[] = []) {
  const objects = structuredClone(base);
  const group = structuredClone(named(objects, "nova-compute"));
  group.metadata.name = "nova-compute-group";
  const pod = group.spec.template.spec;
  pod.nodeSelector = { host };
  pod.containers[0].command.push("--config-file=/etc/nova/group.conf");
  pod.containers[0].env.push(...env);
  podOf(objects, "nova-compute").nodeSelector = { host: host === "a" ? "b" : "a" };
  const mounted = configMapsOf(pod.volumes);
  const { data } = objects.find(
    ({ kind, metadata }) => kind === "ConfigMap" && mounted.includes(metadata.name),
  );
  data["group.conf"] = `[libvirt]\n${options}\n`;
  return [...objects, group];
}

const inPool = (pool) => `images_type = rbd\nimages_rbd_pool = ${pool}`;

test("Options and compute groups do not change the disk backend of a node with instances", async () => {
  const changes = (change) => refused(`instance disk backend from ${change}`);
  assert.deepEqual(
    await refusals(base, withGroup("a", inPool("vms"))),
    changes("files to the Ceph pool vms"),
  );
  assert.deepEqual(
    await refusals(withGroup("a", "images_type = lvm\nimages_volume_group = fast"), base),
    changes("the volume group fast to files"),
  );
  assert.deepEqual(
    await refusals(withGroup("a", "images_type = rbd"), withGroup("a", inPool("new"))),
    changes("the Ceph pool rbd to the Ceph pool new"),
  );
});

test("Other nodes, another file format and the same pool pass", async () => {
  assert.deepEqual(await refusals(base, withGroup("b", inPool("vms"))), []);
  assert.deepEqual(await refusals(base, withGroup("a", "images_type = raw")), []);
  const byVariable = withGroup("a", inPool("ignored"), [{ name: poolVariable, value: "vms" }]);
  assert.deepEqual(await refusals(byVariable, withGroup("a", inPool("vms"))), []);
});

test("The format of ephemeral disks does not change on a node that has them as files", async () => {
  const inFormat = (format, backend = "") =>
    withGroup("a", `${backend}\n[DEFAULT]\ndefault_ephemeral_format = ${format}`);
  assert.deepEqual(
    await refusals(inFormat(""), inFormat("ext4")),
    refused('format of ephemeral disks from "" to "ext4"'),
  );
  assert.deepEqual(await refusals(inFormat("", inPool("vms")), inFormat("ext4", inPool("vms"))), []);
});

test("During a stalled rollout, a node has the backend of its pod", async () => {
  const next = withGroup("a", inPool("vms"));
  const stalled = structuredClone(next);
  named(stalled, "nova-compute-group").status = { currentNumberScheduled: 1 };
  stalled.push({
    kind: "Pod",
    metadata: { name: "old", ownerReferences: [{ name: "nova-compute-group" }] },
    spec: { ...podOf(base, "nova-compute"), nodeName: "a" },
  });
  assert.deepEqual(await refusals(stalled, base), []);
  assert.deepEqual(
    await refusals(stalled, next),
    refused("instance disk backend from files to the Ceph pool vms"),
  );
});
