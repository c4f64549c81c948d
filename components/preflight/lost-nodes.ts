import type { KubeObject } from "../chart";
import { isReady, nodeNames, type Taint } from "./scheduling";

const outOfService = "node.kubernetes.io/out-of-service";

const isOutOfService = ({ spec }: KubeObject): boolean =>
  ((spec?.taints ?? []) as Taint[]).some(({ key }) => key === outOfService);

export const lostNodes = (nodes: KubeObject[]): KubeObject[] =>
  nodes.filter((node) => !isReady(node) && !isOutOfService(node));

export const lostNodesRemedy = `bring them back; or power each off, and run \`kubectl taint node NODE ${outOfService}=nodeshutdown:NoExecute\``;

/**
 * A pod on a lost node stays Terminating until the node has that taint. Meanwhile a StatefulSet does not replace it, and a
 * DaemonSet counts it against maxUnavailable.
 */
export function lostNodeWarnings(nodes: KubeObject[]): string[] {
  const lost = lostNodes(nodes);
  if (lost.length === 0) return [];
  return [
    `changes to StatefulSets and DaemonSets can time out while their nodes are not ready: ${nodeNames(lost)}\n` +
      `  fix: ${lostNodesRemedy}`,
  ];
}
