import * as pulumi from "@pulumi/pulumi";
import type { KubeObject } from "../chart";
import { checkChange, type FixedVolumes, hasLimits } from "./changes";

/**
 * Has Pulumi check every change of such an object before it makes it, and in previews. It compares with what it applied
 * last, so that no cluster is needed. Once per program, on the component that all objects are children of.
 *
 * @param fixedVolumes of the cluster, where there is one
 * @param unrecorded the version of an object that a killed update applied, which the state lacks
 */
export function refuseImpossibleChanges(
  fixedVolumes: () => Promise<FixedVolumes>,
  unrecorded: (object: KubeObject) => Promise<KubeObject | undefined> = async () => undefined,
): pulumi.ResourceTransformation {
  const hook = new pulumi.ResourceHook(
    "what-cannot-change",
    async ({ oldInputs, newInputs }) => {
      const recorded = oldInputs as KubeObject;
      checkChange((await unrecorded(recorded)) ?? recorded, newInputs as KubeObject, await fixedVolumes());
    },
    { onDryRun: true },
  );
  return ({ type, props, opts }) => {
    if (!type.startsWith("kubernetes:") || !hasLimits(props as KubeObject)) return undefined;
    const beforeUpdate = [...(opts.hooks?.beforeUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeUpdate } } };
  };
}
