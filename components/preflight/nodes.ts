import type { Footprint } from "../../settings/footprints";
import type { Spec } from "../../settings/footprints";
import { tolerationsOf } from "../../settings/placement";
import type { ServiceName, Settings } from "../../settings/schema";
import { fileBackends } from "../openstack/cinder/backends";
import { backendsOf } from "../openstack/cinder/settings";
import { networkNodes } from "../openstack/neutron/settings";
import { computeLabels } from "../openstack/nova/settings";
import type { Cluster } from "./cluster";
import { checkControlPlane } from "./control-plane";
import type { Finding } from "./finding";
import {
  hasLabels,
  type Labels,
  labelTexts,
  lastingTaints,
  nodeNames,
  taintText,
  tolerateRemedy,
} from "./scheduling";

/** Labels of the nodes that a service runs on, and what these nodes do. */
type Wanted = [service: ServiceName, labels: Labels, what: string];

/** What nodes need: to be enough for servers that never share one, and the labels that services look for. */
export function checkNodes(cluster: Pick<Cluster, "nodes" | "volumes">, chosen: Spec): Finding[] {
  const { nodes } = cluster;
  const { settings, footprint } = chosen;
  const unlabelled = wantedLabels(settings, footprint).filter(
    ([service, labels]) =>
      settings.services.includes(service) && !nodes.some((node) => hasLabels(node, labels)),
  );
  return [
    ...checkControlPlane(cluster, chosen),
    ...withoutVolumes(nodes, settings, footprint),
    ...checkLvmNodes(nodes, chosen),
    ...unlabelled.map(([, labels, what]): Finding => {
      const text = labelTexts(labels);
      return {
        what: `no node ${what}: none has the label ${text.join(" and ")}`,
        remedy: `kubectl label node NODE ${text.join(" ")}`,
        blocks: "nothing",
      };
    }),
    ...taintedAgentNodes(nodes, "network", chosen),
    ...taintedAgentNodes(nodes, "compute", chosen),
  ];
}

/** A DaemonSet skips such nodes silently, and one without any node counts as rolled out. */
function taintedAgentNodes(
  nodes: Cluster["nodes"],
  role: "compute" | "network",
  { settings, footprint }: Spec,
): Finding[] {
  const isCompute = role === "compute";
  const service = isCompute ? "nova" : "neutron";
  if (!settings.services.includes(service)) return [];
  const labels = isCompute
    ? computeLabels({ settings, footprint })
    : (networkNodes({ settings, footprint }).nodes ?? {});
  const tolerations = tolerationsOf(settings, isCompute ? ["compute"] : ["network", "compute"]);
  const selected = nodes.filter((node) => hasLabels(node, labels));
  const tainted = selected.filter((node) => lastingTaints(node, tolerations).length > 0);
  const isAll = tainted.length === selected.length;
  // Without labels, taints are how an operator keeps agents off some nodes.
  if (tainted.length === 0 || (!isAll && Object.keys(labels).length === 0)) return [];
  const taints = tainted.flatMap((node) => lastingTaints(node, tolerations));
  const isPatched = JSON.stringify(settings[service].patches ?? []).includes("tolerations");
  return [
    {
      what:
        `${role} agents cannot be scheduled on ${tainted.length} of ${selected.length} ${role} nodes: ` +
        `tainted ${[...new Set(taints.map(taintText))].join(" and ")} (${nodeNames(tainted)})`,
      remedy: tolerateRemedy(role, taints),
      blocks: isAll && !isPatched ? "a first update" : "nothing",
    },
  ];
}

/** Volumes of type files are on one node: pods of nova-compute on others would wait for them for ever. */
function withoutVolumes(nodes: Cluster["nodes"], settings: Settings, footprint: Footprint): Finding[] {
  const { services, cinder, nova } = settings;
  const { driver } = nova.compute ?? footprint.compute;
  const [backend] = fileBackends(cinder.backends ?? footprint.volumes);
  if (driver === "fake" || !backend || !services.includes("nova") || !services.includes("cinder")) return [];
  const labels = computeLabels({ settings, footprint });
  const hosts = nodes.filter((node) => hasLabels(node, labels));
  if (hosts.length < 2) return [];
  return [
    {
      what: `there are ${hosts.length} compute nodes, but the volumes of genestack:cinder.backends.${backend} are files on one node`,
      remedy:
        "set genestack:nova: { compute: { driver: fake } }, which runs no real instances; " +
        "or select the node that has the volumes: { driver: libvirt, virtType: auto, nodes: { kubernetes.io/hostname: NODE } }",
      blocks: "every update",
    },
  ];
}

/** An LVM backend has one pod, which the scheduler may start on any node with its labels. */
function checkLvmNodes(nodes: Cluster["nodes"], spec: Spec): Finding[] {
  if (!spec.settings.services.includes("cinder")) return [];
  return Object.entries(backendsOf(spec)).flatMap(([name, backend]) => {
    if (backend.type !== "lvm") return [];
    const selected = nodes.filter((node) => hasLabels(node, backend.nodes));
    if (selected.length === 1) return [];
    const consequence =
      selected.length === 0
        ? "no node, so its cinder-volume cannot start"
        : `several nodes (${nodeNames(selected)}), so its cinder-volume can restart on one without its volumes`;
    return {
      what: `genestack:cinder.backends.${name}.nodes selects ${consequence}`,
      remedy:
        "select the node with the volume group by kubernetes.io/hostname, and add a backend for each other node",
      blocks: "nothing",
      warnsAlways: true,
    };
  });
}

function wantedLabels(settings: Settings, footprint: Footprint): Wanted[] {
  const { neutron, nova } = settings;
  const { nodes = {}, computeNodes } = networkNodes({ settings, footprint });
  const { gateways = footprint.network.gateways } = neutron;
  const hosts = computeLabels({ settings, footprint });
  const toProviders: Wanted[] = gateways
    ? [["neutron", { ...nodes, ...gateways }, "is a gateway to provider networks"]]
    : [];
  const groups = Object.entries(nova.computeGroups ?? {}).map(([name, { label }]): Wanted => [
    ...(["nova", { ...hosts, ...label }] as const),
    `is in the compute group ${name}`,
  ]);
  // Compute nodes alone are enough where they have the agents too.
  const networks: Wanted[] =
    computeNodes && !settings.nodes.network.labels ? [] : [["neutron", nodes, "runs the OVN agents"]];
  return [...networks, ...toProviders, ["nova", hosts, "is a compute node"], ...groups];
}
