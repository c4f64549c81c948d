import { firstNames } from "../../lib/kube/objects";
import { hasLabels, type Labels, labelTexts, lastingTaints, taintText } from "../../lib/kube/scheduling";
import type { Footprint, Spec } from "../../settings/footprints";
import { tolerationsOf } from "../../settings/placement";
import type { ServiceName, Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { networkNodes } from "../openstack/neutron/settings";
import { computeLabels } from "../openstack/nova/settings";
import { defineCheck, type Finding } from "../live/check";
import { tolerateRemedy } from "./control-plane";

/** Labels of the nodes that a service runs on, and what these nodes do. */
type Wanted = [service: ServiceName, labels: Labels, what: string];

function checkAgentNodes({ nodes }: Pick<Facts, "nodes">, chosen: Spec): Finding[] {
  const { settings, footprint } = chosen;
  const unlabelled = wantedLabels(settings, footprint).filter(
    ([service, labels]) =>
      settings.services.includes(service) && !nodes.some((node) => hasLabels(node, labels)),
  );
  return [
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
  nodes: Facts["nodes"],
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
        `tainted ${[...new Set(taints.map(taintText))].join(" and ")} (${firstNames(tainted)})`,
      remedy: tolerateRemedy(role, taints),
      blocks: isAll && !isPatched ? "a first update" : "nothing",
    },
  ];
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

export const agentNodes = defineCheck({
  id: "agent-nodes",
  ensures: "Nodes have the labels of the compute and network agents, and no taints against them",
  needs: ["nodes"],
  run: checkAgentNodes,
});
