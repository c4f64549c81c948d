import { execFile } from "node:child_process";
import { promisify } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { KubeObject } from "./object";

const execute = promisify(execFile);

/**
 * Has Pulumi wait for the pods of a changed StatefulSet. Its provider does not: what it reads right after the change is the
 * status of the pods before, which are all ready. Jobs for which all programs must be new would begin under the old ones.
 * Once per program, on the component that all objects are children of.
 *
 * @param flags select kubectl's cluster. Default: the current context of KUBECONFIG.
 */
export function awaitRollouts(
  flags: () => Promise<string[]> = async () => [],
): pulumi.ResourceTransformation {
  const hook = new pulumi.ResourceHook("pods-are-replaced", async ({ newInputs }) => {
    const { metadata, spec } = newInputs as KubeObject;
    // Others are replaced by hand.
    if (spec.updateStrategy?.type === "OnDelete") return;
    const which = [`statefulset/${metadata.name}`, `--namespace=${metadata.namespace}`];
    await execute("kubectl", [...(await flags()), "rollout", "status", ...which, "--timeout=20m"]);
  });
  return ({ type, props, opts }) => {
    if (type !== "kubernetes:apps/v1:StatefulSet") return undefined;
    const afterUpdate = [...(opts.hooks?.afterUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, afterUpdate } } };
  };
}
