import type * as pulumi from "@pulumi/pulumi";
import { componentOf, type KubeObject } from "../../lib/kube/objects";
import { lastingName } from "../chart/object";
import { createdAt, hasStarted, schemaJobs } from "../live/migrations";

/** Annotation of a Job's pods: the UID of the Job whose work it ran again to undo. */
const RERUN_AFTER = "genestack.io/rerun-after";

/** An earlier migration cannot undo a later one, OVN's would drop columns, and a restore acts only once. */
const neverRerun = [...schemaJobs, "schema", "restore"];

/**
 * Runs a Job again when a failed update is reverted. Pulumi deletes the old Job only after a successful update, so it would find
 * that Job unchanged, and keep what the failed update's Job did: other endpoints, passwords or release labels of backups.
 *
 * @param liveJobs the cloud's Jobs before this update
 */
export function rerunSupersededJobs(liveJobs: Promise<KubeObject[]>): pulumi.ResourceTransformation {
  return ({ type, props, opts }) => {
    const job = props as KubeObject;
    if (type !== "kubernetes:batch/v1:Job" || !isRerunnable(job)) return undefined;
    const { template } = job.spec;
    const marker = liveJobs.then((jobs) => rerunMarker(job.metadata.name, jobs));
    const annotations = template.metadata.annotations
      ? { ...template.metadata.annotations, [RERUN_AFTER]: marker }
      : marker.then((uid) => uid && { [RERUN_AFTER]: uid });
    const metadata = { ...template.metadata, annotations };
    return { props: { ...props, spec: { ...job.spec, template: { ...template, metadata } } }, opts };
  };
}

const isRerunnable = (job: KubeObject): boolean =>
  job.metadata?.labels?.["app.kubernetes.io/part-of"] === "genestack" &&
  !neverRerun.includes(componentOf(job) ?? "");

/** A new value replaces the Job, because its template is immutable. Later updates keep the value that it has. */
function rerunMarker(name: string, jobs: KubeObject[]): string | undefined {
  const live = jobs.find(({ metadata }) => metadata.name === name);
  if (!live) return undefined;
  const successor = jobs.find(
    (other) =>
      lastingName(other) === lastingName(live) && createdAt(other) > createdAt(live) && hasStarted(other),
  );
  return successor ? String(successor.metadata.uid) : live.spec.template.metadata.annotations?.[RERUN_AFTER];
}
