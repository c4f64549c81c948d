import { hasSafeguards } from "../../components/backup/steps";
import { UserError } from "../../lib/error";
import type { CronJob } from "../../lib/kube/objects";
import { findCronJob, podOf } from "../jobs";

/* The CronJob backup-direct-restore has all that a restore needs. Commands run their requests in its pod. */

/** Undefined without a cloud, and until an update has deployed this version's safeguards. */
export async function findRestoreTemplate(): Promise<CronJob | undefined> {
  const template = await findCronJob("backup-direct-restore");
  return template && hasSafeguards(podOf(template)) ? template : undefined;
}

export const noRestoreTemplate = (): UserError =>
  new UserError("the cluster has no cloud that this version has deployed", {
    remedy: "check KUBECONFIG, or run `pulumi up`",
  });
