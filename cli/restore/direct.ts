import type { Restore } from "../../components/backup/restore";
import { commandOf } from "../../components/backup/unfinished";
import { messageOf, UserError } from "../../lib/error";
import { detached, kubectl } from "../../lib/kube/client";
import type { Container, CronJob } from "../../lib/kube/objects";
import { Interrupted } from "../command";
import { findCronJob, podOf, runJob, runRequest } from "../jobs";
import { listPods, refuseRunningRestore } from "../orphans/pods";
import { restartWorkloads } from "../restart";
import { ignoreHangup, interruptible } from "../update/interrupt";

/* A restore without `pulumi up`, for a backup that has the work of all Jobs: it changes data, and nothing that the stack declares. */

/** The CronJobs whose pods a direct restore runs. */
export interface Templates {
  /** Undefined for a restore that has already replaced the data. */
  backup?: CronJob;
  restore: CronJob;
}

/** @param begin runs between the backup and the first change */
export async function restoreDirectly(
  templates: Templates,
  restore: Restore,
  begin: () => Promise<void>,
): Promise<void> {
  refuseRunningRestore(await listPods());
  const ovnRepair = restore.services ? undefined : await findCronJob("neutron-ovn-repair");
  await interruptible(async (signal) => {
    ignoreHangup();
    if (templates.backup) {
      console.error("Backing up the current data...");
      console.log((await runRequest(templates.backup, { action: "before", restore }, signal)).trim());
      // Another restore may have begun during the backup, and this one would make it fail.
      refuseRunningRestore(await listPods());
    }
    await begin();
    try {
      console.error("Restoring the databases...");
      await runRequest(templates.restore, { action: "restore", restore }, signal);
      console.error("Restarting the workloads that hold state...");
      const results = await Promise.allSettled([
        restart(restore.services, signal),
        ovnRepair && syncOvn(ovnRepair, signal),
      ]);
      for (const result of results) if (result.status === "rejected") throw result.reason;
    } catch (error) {
      throw new (signal.aborted ? Interrupted : UserError)("the restore did not finish", {
        why: signal.aborted ? "it was interrupted" : messageOf(error),
        remedy: `the data may already be replaced. To complete it, run \`${commandOf(restore)}\` again`,
      });
    }
  });
  console.log(`Restored ${restore.point}.`);
}

/** Selects the workloads that a restore restarts. */
export const statefulSelector = (services?: string[]): string =>
  ["genestack.io/stateful", ...(services ? [`app.kubernetes.io/name in (${services.join()})`] : [])].join();

async function restart(services: string[] | undefined, signal: AbortSignal): Promise<void> {
  const kinds = "statefulsets,daemonsets,deployments";
  const found = await kubectl(
    ["get", kinds, `--selector=${statefulSelector(services)}`, "--output=name"],
    detached,
  );
  // As long as an update waits for a DaemonSet.
  await restartWorkloads(found.split("\n").filter(Boolean), { signal, minutes: 45 });
}

/** With that variable, ovn_repair.py runs Neutron's sync even if no network is missing. */
function syncOvn(repair: CronJob, signal: AbortSignal): Promise<string> {
  const pod = podOf(repair);
  const containers = pod.containers.map(
    (one) => ({ ...one, env: [...(one.env ?? []), { name: "AFTER_RESTORE", value: "true" }] }) as Container,
  );
  return runJob(repair, { ...pod, containers }, signal);
}
