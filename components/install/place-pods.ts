import { isDeepStrictEqual } from "node:util";
import type * as pulumi from "@pulumi/pulumi";
import { controlPlanePlacement, type Role, roles, tolerationsOf } from "../../settings/placement";
import type { Settings } from "../../settings/schema";
import { services } from "../../settings/services";
import type { JsonObject, KubeObject } from "../chart";
import { changed, pathOfPods } from "../chart/pod-fields";
import { isObjectType } from "../production-rules";
import { priorityClassName } from "./namespaces";

type Nodes = Pick<Settings, "nodes">;

/** Below this priority, a kubelet whose disk is full of instances evicts Open vSwitch and libvirt, and refuses their new pods. */
const agentPriority = "system-node-critical";

/** Roles of the nodes that a service's agents run on. Other DaemonSets are node-local proxies, needed on all of them. */
const agentRoles: Record<string, Role[]> = Object.assign(
  {},
  ...services.map((service) => service.agentRoles),
);

/**
 * Applies `genestack:nodes` to every pod of the cloud, whichever chart or operator it comes from. Selectors of node
 * agents are their components' business; here they get tolerations and a priority.
 */
export const placePods =
  (settings: Nodes): pulumi.ResourceTransformation =>
  ({ type, props, opts }) =>
    isObjectType(type) && props.kind !== undefined
      ? { props: placed(props as KubeObject, settings), opts }
      : undefined;

export function placed(object: KubeObject, settings: Nodes): KubeObject {
  const path = pathOfPodSpec(object);
  if (!path) return object;
  const place = (spec: JsonObject): JsonObject => {
    if (object.kind === "DaemonSet") {
      const service = object.metadata.labels?.["app.kubernetes.io/name"] ?? "";
      const tolerations = tolerationsOf(settings, agentRoles[service] ?? roles);
      const isPatched = spec.priorityClassName && spec.priorityClassName !== priorityClassName;
      return { ...tolerating(spec, tolerations), ...(isPatched ? {} : { priorityClassName: agentPriority }) };
    }
    // Such as cinder-volume on the node that has its volume group, which may be of any role.
    if (choosesNodes(spec)) return tolerating(spec, tolerationsOf(settings, roles));
    const { nodeSelector, tolerations = [] } = controlPlanePlacement(settings);
    const selected = nodeSelector
      ? { ...spec, nodeSelector: { ...(spec.nodeSelector as JsonObject), ...nodeSelector } }
      : spec;
    return tolerating(selected, tolerations);
  };
  return changed(object, path, place) as KubeObject;
}

/** A RabbitmqCluster has no nodeSelector of its own. */
function pathOfPodSpec(object: KubeObject): string[] | undefined {
  return object.kind === "RabbitmqCluster" && object.spec.override?.statefulSet?.spec?.template?.spec
    ? ["spec", "override", "statefulSet", "spec", "template", "spec"]
    : pathOfPods(object);
}

/** Whether a setting or patch has chosen the nodes already. Charts commonly select the operating system alone. */
function choosesNodes({ nodeSelector = {}, affinity }: JsonObject): boolean {
  const { nodeAffinity } = (affinity ?? {}) as { nodeAffinity?: JsonObject };
  return (
    Object.keys(nodeSelector ?? {}).some((key) => key !== "kubernetes.io/os") ||
    nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  );
}

/** After the pod's own: the first toleration that matches a NoExecute taint decides when a pod leaves a lost node. */
function tolerating(spec: JsonObject, tolerations: JsonObject[]): JsonObject {
  const own = (spec.tolerations ?? []) as JsonObject[];
  const added = tolerations.filter((one) => !own.some((other) => isDeepStrictEqual(one, other)));
  return added.length > 0 ? { ...spec, tolerations: [...own, ...added] } : spec;
}
