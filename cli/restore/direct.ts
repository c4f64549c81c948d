import { type Restore, restoreName } from "../../components/backup/restore";
import { commandOf } from "../../components/backup/unfinished";
import { messageOf, UserError } from "../../lib/error";
import { Interrupted } from "../command";
import { type CronJob, findCronJob, runJob } from "../jobs";
import { detached, kubectl } from "../kubectl";
import { listPods, refuseRunningRestore } from "../orphans/pods";
import { restartWorkloads } from "../restart";
import { ignoreHangup, interruptible } from "../update/interrupt";
import { fillTemplate } from "./template";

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
      console.log((await backUp(templates.backup, restore, signal)).trim());
      // Another restore may have begun during the backup, and this one would make it fail.
      refuseRunningRestore(await listPods());
    }
    await begin();
    try {
      console.error("Restoring the databases...");
      await runJob(templates.restore, (pod) => fillTemplate(pod, restore), signal);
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

/** As the Job backup-before does, so that `latest` skips this backup. */
const backUp = (template: CronJob, restore: Restore, signal: AbortSignal): Promise<string> =>
  runJob(
    template,
    ({ containers: [container] }) => {
      const [python, script, , folder] = container.command;
      container.command = [
        python!,
        script!,
        "before",
        folder!,
        restoreName(restore),
        ...(restore.services ?? []),
      ];
    },
    signal,
  );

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

/** Runs Neutron's sync without ovn_repair.py, which starts it only when networks are missing. */
const syncOvn = (template: CronJob, signal: AbortSignal): Promise<string> =>
  runJob(
    template,
    ({ containers: [{ command }] }) => {
      // The interpreter, the script, and its argument.
      command.splice(command.findIndex((word) => word.endsWith("/ovn_repair.py")) - 1, 3);
    },
    signal,
  );
