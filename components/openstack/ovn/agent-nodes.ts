import type { WorkloadValues } from "../../service/values";
import type { Network } from "./network";

/** The nodes that run Open vSwitch and OVN's agents: network nodes and compute nodes. Undefined for all nodes. */
export function agentNodes({
  nodes,
  computeNodes,
}: Pick<Network, "nodes" | "computeNodes">): WorkloadValues["nodes"] {
  if (!nodes || !computeNodes) return nodes && { labels: nodes };
  const includes = (labels: Record<string, string>, others: Record<string, string>): boolean =>
    Object.entries(others).every(([key, value]) => labels[key] === value);
  // The selector with fewer labels matches every node that the other one does.
  if (includes(computeNodes, nodes)) return { labels: nodes };
  if (includes(nodes, computeNodes)) return { labels: computeNodes };
  return { anyOf: [nodes, computeNodes] };
}
