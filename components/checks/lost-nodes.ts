import { firstNames, isDown, type KubeObject } from "../../lib/kube/objects";
import type { Taint } from "../../lib/kube/scheduling";
import { defineCheck, warning } from "../live/check";

const outOfService = "node.kubernetes.io/out-of-service";

const isOutOfService = ({ spec }: KubeObject): boolean =>
  ((spec?.taints ?? []) as Taint[]).some(({ key }) => key === outOfService);

export const lostNodes = (nodes: KubeObject[]): KubeObject[] =>
  nodes.filter((node) => isDown(node) && !isOutOfService(node));

export const lostNodesRemedy = `bring them back; or power each off, and run \`kubectl taint node NODE ${outOfService}=nodeshutdown:NoExecute\``;

/**
 * A pod on a lost node stays Terminating until the node has that taint. Meanwhile a StatefulSet does not replace it, and a
 * DaemonSet counts it against maxUnavailable.
 */
export const nodesReady = defineCheck({
  id: "lost-nodes",
  ensures: "All nodes are ready, or marked as out of service",
  isAdvice: true,
  needs: ["nodes"],
  run: ({ nodes }) => {
    const lost = lostNodes(nodes);
    if (lost.length === 0) return [];
    const what = `changes to StatefulSets and DaemonSets can time out while their nodes are not ready: ${firstNames(lost)}`;
    return [warning(what, lostNodesRemedy)];
  },
});
