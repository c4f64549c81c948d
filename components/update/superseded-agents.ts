import * as pulumi from "@pulumi/pulumi";
import type { Kubectl } from "../../lib/kube/client";
import type { KubeObject } from "../../lib/kube/objects";
import { canRunOn } from "../../lib/kube/scheduling";
import { agents } from "../openstack/nova/checks";

/*
 * A node's agent changes its DaemonSet when a compute group or genestack:neutron.gateways is removed. Pulumi deletes the old
 * DaemonSet only once the new pods are ready, which cannot run beside the old ones.
 */

/** A node selector that no node matches. Unlike a deletion, it leaves the DaemonSet that a reverted update expects. */
const SUPERSEDED = "genestack.io/superseded";

export interface Handover {
  nodes: KubeObject[];
  daemonSets: KubeObject[];
  rendered: KubeObject[];
  kubectl: Kubectl;
}

/** Stops a node's former agent just before its successor is applied, so that the node is without one only briefly. */
export function handOverNodes(handover: Promise<Handover | undefined>): pulumi.ResourceTransformation {
  const hook = new pulumi.ResourceHook("stop-superseded-agents", async ({ newInputs }) => {
    const known = await handover;
    if (known) await stopSupersededAgents(newInputs as KubeObject, known);
  });
  return ({ type, props, opts }) => {
    if (type !== "kubernetes:apps/v1:DaemonSet") return undefined;
    const beforeCreate = [...(opts.hooks?.beforeCreate ?? []), hook];
    const beforeUpdate = [...(opts.hooks?.beforeUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeCreate, beforeUpdate } } };
  };
}

/** Stops the pods of the DaemonSets that the update removes, and whose nodes `successor` takes over. */
export async function stopSupersededAgents(
  successor: KubeObject,
  { nodes, daemonSets, rendered, kubectl }: Handover,
): Promise<void> {
  const names = Object.values(agents).find((names) => names.test(successor.metadata.name));
  const taken = nodes.filter((node) => canRunOn(successor.spec.template.spec, node));
  const superseded = daemonSets
    .filter((daemonSet) => names?.test(daemonSet.metadata.name) && !isRendered(daemonSet, rendered))
    .filter(({ spec }) => taken.some((node) => canRunOn(spec.template.spec, node)));
  for (const daemonSet of superseded) await setSelector(daemonSet, "true", kubectl);
}

/** Starts them again when a failed update is reverted. Pulumi finds these DaemonSets unchanged. */
export async function resumeAgents({ daemonSets, rendered, kubectl }: Handover): Promise<void> {
  for (const daemonSet of daemonSets)
    if (daemonSet.spec.template.spec.nodeSelector?.[SUPERSEDED] && isRendered(daemonSet, rendered))
      await setSelector(daemonSet, null, kubectl);
}

const isRendered = (daemonSet: KubeObject, rendered: KubeObject[]): boolean =>
  rendered.some(({ kind, metadata }) => kind === "DaemonSet" && metadata.name === daemonSet.metadata.name);

async function setSelector({ metadata }: KubeObject, value: string | null, kubectl: Kubectl): Promise<void> {
  const patch = JSON.stringify({ spec: { template: { spec: { nodeSelector: { [SUPERSEDED]: value } } } } });
  await kubectl(["patch", `daemonset/${metadata.name}`, "--type=merge", `--patch=${patch}`]);
}
