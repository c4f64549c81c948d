import type { CronJob } from "../../../lib/kube/objects";
import { defineCheck, type Finding, warning } from "../../live/check";

const hour = 3600_000;

/** CronJob -> what it does, and the command that does the same now. */
export const backupSchedules = {
  "backup-points": { noun: "backup", command: "genestack backup" },
  "backup-drill": { noun: "restore test", command: "genestack restore --drill" },
};

export const recentBackup = defineCheck({
  id: "recent-backup",
  ensures: "No scheduled backup or restore test is suspended, failed or stuck",
  isAdvice: true,
  needs: ["cronJobs"],
  run: ({ cronJobs }) => cronJobs.flatMap((cronJob) => findingOf(cronJob) ?? []),
});

function findingOf({ metadata: { name }, spec, status }: CronJob): Finding | undefined {
  if (!(name in backupSchedules)) return undefined;
  const { noun, command } = backupSchedules[name as keyof typeof backupSchedules];
  if (spec.suspend)
    return warning(
      `the CronJob ${name} is suspended, so no ${noun} runs`,
      `kubectl patch cronjob -n openstack ${name} -p '{"spec":{"suspend":false}}'`,
    );
  const { lastScheduleTime, lastSuccessfulTime = "", active = [] } = status ?? {};
  if (!lastScheduleTime || lastSuccessfulTime >= lastScheduleTime) return undefined;
  const log = `kubectl logs -n openstack --all-containers -l app.kubernetes.io/component=${name.replace("backup-", "")}`;
  if (active.length === 0)
    return warning(
      `the ${noun} of ${lastScheduleTime} has failed`,
      `read \`${log}\`, fix the cause, and run \`${command}\``,
    );
  if (Date.now() - Date.parse(lastScheduleTime) < hour) return undefined;
  return warning(`the ${noun} of ${lastScheduleTime} has not finished after an hour`, log);
}
