import type { Kubectl } from "../../lib/kubectl";
import type { KubeObject } from "../chart";
import { lvmBackendOf, volumesByBackend } from "../openstack/cinder/backend-facts";
import { isGatewayPod } from "../openstack/ovn/access";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";
import { changedBackends } from "./node-backends";
import { countInstances, isAbandoned, refusal, type Update, usageIn } from "./node-usage";
import { items } from "./read";
import { canRunOn } from "./scheduling";

/**
 * Nodes that an update would deselect while instances, routers or volumes depend on them. Kubernetes deletes a DaemonSet's
 * pods from such nodes all at once, whatever its update strategy, and then reports it as rolled out.
 *
 * @param rendered the objects of the services and of OVN, with their tolerations
 */
export async function placementFindings(
  { nodes, daemonSets = [], workloads = [] }: Pick<Cluster, "nodes" | "daemonSets" | "workloads">,
  rendered: KubeObject[],
  kubectl: Kubectl,
): Promise<Finding[]> {
  // A service that is removed as a whole is meant to leave its nodes.
  const services = new Set(rendered.map(serviceOf));
  const running = [...daemonSets, ...workloads].filter((workload) => services.has(serviceOf(workload)));
  const update = { nodes, running, rendered, kubectl };
  const checks = [strandedInstances, strandedRouters, strandedVolumes, changedBackends];
  return (await Promise.all(checks.map((check) => check(update)))).flat();
}

const serviceOf = ({ metadata }: KubeObject): string | undefined =>
  metadata.labels?.["app.kubernetes.io/name"];

/** What an instance needs on its node -> the DaemonSets of which one provides it. */
export const agents: Record<string, RegExp> = {
  "nova-compute": /^nova-compute(-|$)/,
  libvirt: /^nova-libvirt$/,
  "Open vSwitch": /^ovn-vswitchd$/,
  "Open vSwitch's database": /^ovn-ovsdb$/,
  "ovn-controller": /^ovn-(controller|gateway)$/,
  "the metadata agent": /^neutron-metadata-agent$/,
};

async function strandedInstances(update: Update): Promise<Finding[]> {
  const losses = Object.entries(agents).map(([agent, names]) => ({
    agent,
    nodes: deselected(update, ({ kind, metadata }) => kind === "DaemonSet" && names.test(metadata.name)),
  }));
  const affected = [...new Set(losses.flatMap(({ nodes }) => nodes))];
  if (affected.length === 0) return [];
  const usage = await usageIn(update, "nova-conductor", countInstances);
  const occupied = new Set(affected.filter(({ metadata }) => usage(metadata.name)));
  if (occupied.size === 0) return [];
  const lost = losses.filter(({ nodes }) => nodes.some((node) => occupied.has(node)));
  const count = usage(...affected.map(({ metadata }) => metadata.name));
  return [
    refusal(
      `the update removes ${lost.map(({ agent }) => agent).join(", ")} from nodes with instances (${count})`,
      [...occupied],
      "give these nodes the new labels, correct the labels, tolerations or compute driver in the settings, " +
        "or run `genestack node drain NODE` first",
    ),
  ];
}

/** Neutron reschedules routers as long as one gateway chassis is left. */
async function strandedRouters(update: Update): Promise<Finding[]> {
  const isGateway: Filter = ({ kind, spec }) => kind === "DaemonSet" && isGatewayPod(spec.template.spec);
  const lost = deselected(update, isGateway);
  if (lost.length === 0 || selected(update.nodes, update.rendered, isGateway).length > 0) return [];
  const sql = "SELECT 'routers', COUNT(*) FROM routers WHERE gw_port_id IS NOT NULL";
  const count = (await usageIn(update, "neutron-api", sql))("routers");
  if (!count) return [];
  return [
    refusal(
      `the update removes all gateway nodes of the routers with an external gateway (${count})`,
      lost,
      "label a node for genestack:neutron.gateways and genestack:nodes.network first, or correct these settings",
    ),
  ];
}

async function strandedVolumes(update: Update): Promise<Finding[]> {
  const findings = update.rendered.map(async ({ kind, metadata: { name }, spec }) => {
    const backend = kind === "StatefulSet" && lvmBackendOf(`${name}-0`, spec.template.spec);
    if (!backend) return [];
    const lost = deselected(update, (object) => object.kind === kind && object.metadata.name === name);
    if (lost.length === 0) return [];
    // The labels may have selected more nodes than the one with the volume group.
    const selector = `--field-selector=metadata.name=${name}-0`;
    const [pod] = await items(update.kubectl, "pods", "--namespace=openstack", selector);
    const holders = lost.filter(({ metadata }) => !pod?.spec.nodeName || metadata.name === pod.spec.nodeName);
    const count = holders.length > 0 && (await usageIn(update, "cinder-api", volumesByBackend))(backend);
    if (!count) return [];
    return refusal(
      `the update moves Cinder's LVM backend ${backend} off the node with its volumes (${count})`,
      holders,
      `select that node in genestack:cinder.backends.${backend}.nodes, and add a backend for each other node`,
    );
  });
  return (await Promise.all(findings)).flat();
}

type Filter = (workload: KubeObject) => boolean;

function selected(nodes: KubeObject[], objects: KubeObject[], filter: Filter): KubeObject[] {
  const pods = objects.filter(filter).map(({ spec }) => spec.template.spec);
  return nodes.filter((node) => pods.some((pod) => canRunOn(pod, node)));
}

function deselected({ nodes, running, rendered }: Update, filter: Filter): KubeObject[] {
  const remaining = new Set(selected(nodes, rendered, filter));
  return selected(nodes, running, filter).filter((node) => !remaining.has(node) && !isAbandoned(node));
}
