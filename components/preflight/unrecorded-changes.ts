import type * as pulumi from "@pulumi/pulumi";
import { identity, isWorkloadType, type KubeObject } from "../chart/object";

/** Label of a workload: the time of the unrecorded change that an update has overwritten. */
const REAPPLIED_AFTER = "genestack.io/reapplied-after";

export interface Workloads {
  /** As the state has them. */
  recorded: KubeObject[];
  /** As the cluster has them, with their managed fields. */
  live: KubeObject[];
}

/**
 * Applies a workload again if Pulumi was killed during its rollout. The state then still has the old workload, so a reverted update
 * would find it unchanged, leave the new pods, and delete their ConfigMaps. A refresh would miss fields that were only added.
 */
export function reapplyUnrecordedChanges(workloads: Promise<Workloads>): pulumi.ResourceTransformation {
  return ({ type, props, opts }) => {
    const workload = props as KubeObject;
    if (!isWorkloadType(type) || !hasPlainLabels(workload)) return undefined;
    const marker = workloads.then(({ recorded, live }) => {
      const isSame = (other: KubeObject): boolean => identity(other) === identity(workload);
      return markerOf(recorded.find(isSame), live.find(isSame));
    });
    const labels = { ...workload.metadata.labels, [REAPPLIED_AFTER]: marker };
    return { props: { ...props, metadata: { ...workload.metadata, labels } }, opts };
  };
}

/** A program's own transformation may have turned them into an Output. */
const hasPlainLabels = ({ metadata }: KubeObject): boolean =>
  typeof metadata.labels?.["app.kubernetes.io/name"] === "string";

/** A new value makes Pulumi update the workload. Later updates keep the value that it has. */
function markerOf(recorded?: KubeObject, live?: KubeObject): string | undefined {
  const kept = (live ?? recorded)?.metadata.labels?.[REAPPLIED_AFTER];
  if (!recorded || !live || live.metadata.generation === recorded.metadata.generation) return kept;
  const applied = lastApplied(live);
  return applied !== undefined && applied !== lastApplied(recorded) ? applied.replaceAll(":", "") : kept;
}

/** When Pulumi last changed the object. Autoscalers and kubectl raise its generation too, but as other field managers. */
function lastApplied({ metadata }: KubeObject): string | undefined {
  const entries: { manager: string; time: string }[] = metadata.managedFields ?? [];
  const own = entries.filter(({ manager }) => manager.startsWith("pulumi-kubernetes"));
  return own
    .map(({ time }) => time)
    .sort()
    .at(-1);
}
