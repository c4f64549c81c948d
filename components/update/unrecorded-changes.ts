import type * as pulumi from "@pulumi/pulumi";
import { type KubeObject, lastApplied } from "../../lib/kube/objects";
import { identity, isWorkloadType } from "../chart/object";
import { isServerType } from "../chart/servers";

/** The label's value is the time of the unrecorded change that an update has overwritten. */
const REAPPLIED_AFTER = "genestack.io/reapplied-after";

/** The cloud's workloads and servers. */
export interface Objects {
  /** As the state has them. */
  recorded: KubeObject[];
  /** As the cluster has them, with their managed fields. */
  live: KubeObject[];
}

/**
 * Applies a workload or server again if Pulumi was killed during its rollout. The state then still has the old object, so a reverted
 * update would find it unchanged, leave the new pods, and delete their ConfigMaps. A refresh would miss fields that were only added.
 */
export function reapplyUnrecordedChanges(objects: Promise<Objects>): pulumi.ResourceTransformation {
  return ({ type, props, opts }) => {
    const object = props as KubeObject;
    if (!(isWorkloadType(type) || isServerType(type)) || !hasPlainLabels(object)) return undefined;
    const marker = objects.then((all) => markerOf(object, all));
    const labels = { ...object.metadata.labels, [REAPPLIED_AFTER]: marker };
    return { props: { ...props, metadata: { ...object.metadata, labels } }, opts };
  };
}

/** The cluster's version of an object, if Pulumi has changed its spec without recording that. */
export function unrecordedVersion(object: KubeObject, objects: Objects): KubeObject | undefined {
  const [recorded, live] = [find(objects.recorded, object), find(objects.live, object)];
  if (!recorded || !live || live.metadata.generation === recorded.metadata.generation) return undefined;
  const applied = lastApplied(live);
  return applied !== undefined && applied !== lastApplied(recorded) ? live : undefined;
}

const find = (objects: KubeObject[], wanted: KubeObject): KubeObject | undefined =>
  objects.find((other) => identity(other) === identity(wanted));

/** A program's own transformation may have turned them into an Output. */
const hasPlainLabels = ({ metadata }: KubeObject): boolean =>
  typeof metadata.labels?.["app.kubernetes.io/name"] === "string";

/** A new value makes Pulumi update the object. Later updates keep the value that it has. */
function markerOf(object: KubeObject, objects: Objects): string | undefined {
  const unrecorded = unrecordedVersion(object, objects);
  if (unrecorded) return lastApplied(unrecorded)!.replaceAll(":", "");
  return (find(objects.live, object) ?? find(objects.recorded, object))?.metadata.labels?.[REAPPLIED_AFTER];
}
