import { basename } from "node:path";
import { list } from "../../../lib/kube/client";
import type { KubeObject } from "../../../lib/kube/objects";
import { canRunOn } from "../../../lib/kube/scheduling";
import type { Finding } from "../../live/check";
import { groupsIn, mountedFiles } from "../../service/backend-facts";
import { isAbandoned, refusal, type Update, usageIn } from "../../service/node-usage";
import { poolVariable } from "./ceph";
import { isRolling, localDisks } from "./instance-disks";

/** Something that an agent must keep while its node has instances. */
interface Backend {
  noun: string;
  isAgent: (daemonSet: KubeObject) => boolean;
  /** @param objects include the pod's ConfigMaps */
  read: (pod: KubeObject["spec"], objects: KubeObject[]) => string | undefined;
  /** SQL with a row for each node: its name, and the number of instances that depend on the backend. */
  usage: string;
  /** How to stay on the running backend. Default: revert the change. */
  keep?: (running: string) => string;
}

type Options = Record<string, string | undefined>;

interface Container {
  name: string;
  command?: string[];
  env?: { name: string; value?: string }[];
}

export const countInstances = "SELECT host, COUNT(*) FROM instances WHERE deleted = 0 GROUP BY 1";

/** ovn-controller switches the bridges at once, but no update replaces the pods of ovs-vswitchd. */
const datapath: Backend = {
  noun: "Open vSwitch datapath",
  // A datapath that no node supports must be correctable.
  isAgent: ({ metadata, status }) => metadata.name === "ovn-vswitchd" && status?.numberReady !== 0,
  read: ({ initContainers = [] }) =>
    (initContainers as Container[]).find(({ name }) => name === "datapath")?.command?.at(-1),
  usage: countInstances,
};

/** The options of a group in the files that a pod's commands read; undefined if it has no nova.conf. */
function novaOptions(pod: KubeObject["spec"], objects: KubeObject[], group: string): Options | undefined {
  const files = mountedFiles(objects, pod);
  if (!files["nova.conf"]) return undefined;
  const containers: Container[] = pod.containers;
  const words = containers.flatMap(({ command = [] }) => command);
  const names = words.filter((word) => word.startsWith("--config-file=")).map((word) => basename(word));
  return Object.assign({}, ...names.map((name) => groupsIn(files[name])(group))) as Options;
}

/** Unlike instance-disks.ts, this sees options, compute groups, patches and unfinished rollouts. */
const disks: Backend = {
  noun: "instance disk backend",
  isAgent: ({ metadata }) => /^nova-compute(-|$)/.test(metadata.name),
  read: (pod, objects) => {
    const options = novaOptions(pod, objects, "libvirt");
    if (!options) return undefined;
    const containers: Container[] = pod.containers;
    const variable = containers.flatMap(({ env = [] }) => env).find(({ name }) => name === poolVariable);
    const pool = variable?.value ?? options.images_rbd_pool ?? "rbd";
    if (options.images_type === "rbd") return `the Ceph pool ${pool}`;
    if (options.images_type === "lvm") return `the volume group ${options.images_volume_group}`;
    // Nova records the format of each file in disk.info.
    return "files";
  },
  usage: `SELECT host, COUNT(DISTINCT i.uuid) FROM ${localDisks} GROUP BY 1`,
};

/**
 * An ephemeral disk is an overlay of an empty file system in the image cache. After a change of the format, Nova deletes that
 * file as unused (nova/virt/imagecache.py), and recreates it in the new format at the next hard reboot or live migration.
 */
const ephemeralFormat: Backend = {
  noun: "format of ephemeral disks",
  isAgent: disks.isAgent,
  read: (pod, objects) =>
    disks.read(pod, objects) === "files"
      ? JSON.stringify(novaOptions(pod, objects, "DEFAULT")!.default_ephemeral_format ?? "")
      : undefined,
  usage: "SELECT host, COUNT(*) FROM instances WHERE deleted = 0 AND ephemeral_gb > 0 GROUP BY 1",
  keep: (format) => `set [DEFAULT] default_ephemeral_format to ${format} in genestack:nova.config`,
};

/** Nodes with instances on which an update would switch such a backend. */
export async function changedBackends(update: Update): Promise<Finding[]> {
  const computes = update.running.filter(disks.isAgent);
  if (computes.length === 0) return [];
  const kinds = computes.some(isRolling) ? "configmaps,pods" : "configmaps";
  const selector = "--selector=app.kubernetes.io/name=nova";
  const running = [...update.running, ...(await list(update.kubectl, kinds, selector))];
  const backends = [datapath, disks, ephemeralFormat];
  return (await Promise.all(backends.map((backend) => changed(backend, update, running)))).flat();
}

async function changed(backend: Backend, update: Update, running: KubeObject[]): Promise<Finding[]> {
  const [before, after] = [backendsIn(backend, running), backendsIn(backend, update.rendered)];
  const affected = update.nodes.filter(
    (node) => before(node) && after(node) && before(node) !== after(node) && !isAbandoned(node),
  );
  if (affected.length === 0) return [];
  const usage = await usageIn(update, "nova-conductor", backend.usage);
  const occupied = affected.filter(({ metadata }) => usage(metadata.name));
  const [first] = occupied;
  if (!first) return [];
  const count = usage(...occupied.map(({ metadata }) => metadata.name));
  return [
    refusal(
      `the update changes the ${backend.noun} from ${before(first)} to ${after(first)} on nodes with instances (${count})`,
      occupied,
      `${backend.keep?.(before(first)!) ?? "revert the change"}, or first shelve and offload the instances of ` +
        "`openstack server list --all-projects --host NODE`, which discards their ephemeral disks",
    ),
  ];
}

/** Returns a lookup of each node's backend: that of its pod if `objects` has it, and otherwise that of its DaemonSet. */
function backendsIn(
  { isAgent, read }: Backend,
  objects: KubeObject[],
): (node: KubeObject) => string | undefined {
  const agents = objects.filter((object) => object.kind === "DaemonSet" && isAgent(object));
  const names = new Set(agents.map(({ metadata }) => metadata.name));
  const pods = objects.filter(
    ({ kind, metadata }) => kind === "Pod" && names.has(metadata.ownerReferences?.[0]?.name),
  );
  const ofPods = new Map(pods.map(({ spec }) => [spec.nodeName, read(spec, objects)]));
  const templates = agents.map(({ spec: { template } }) => ({
    pod: template.spec,
    value: read(template.spec, objects),
  }));
  return (node) => ofPods.get(node.metadata.name) ?? templates.find(({ pod }) => canRunOn(pod, node))?.value;
}
