import * as pulumi from "@pulumi/pulumi";
import { kubectlWith } from "../../lib/kubectl";
import type { KubeObject } from "../chart";
import type { Target } from "../cluster/bind";
import type { Cluster } from "../preflight";
import { stopSupersededAgents } from "../preflight/superseded-agents";
import { type Declared, objectsOf } from "./checks";

/** Stops a node's former agent just before its successor is applied, so that the node is without one only briefly. */
export function handOverNodes(
  target: Promise<Target>,
  checked: Promise<Cluster | undefined>,
  declared: Promise<Declared>,
): pulumi.ResourceTransformation {
  const hook = new pulumi.ResourceHook("stop-superseded-agents", async ({ newInputs }) => {
    const [{ flags }, cluster, { services }] = await Promise.all([target, checked, declared]);
    if (!cluster) return;
    const handover = { cluster, rendered: objectsOf(services), kubectl: kubectlWith(flags, 60) };
    await stopSupersededAgents(newInputs as KubeObject, handover);
  });
  return ({ type, props, opts }) => {
    if (type !== "kubernetes:apps/v1:DaemonSet") return undefined;
    const beforeCreate = [...(opts.hooks?.beforeCreate ?? []), hook];
    const beforeUpdate = [...(opts.hooks?.beforeUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeCreate, beforeUpdate } } };
  };
}
