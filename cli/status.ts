import { healthChecks } from "../components/checks/health";
import { backupSchedules } from "../components/checks/health/backups";
import { type Identified, type NotRun, runChecks, textOfFindings } from "../components/live/run-checks";
import { liveCloud } from "../components/live/facts";
import { UserError } from "../lib/error";
import { isOurs } from "../lib/kube/objects";
import { connectReader } from "../lib/kube/reader";
import type { JsonOption } from "./command";
import { paint, printJson, withProgress } from "./output";

/** When each of the backups' CronJobs last succeeded; null if it has not yet. */
type LastRuns = Record<string, string | null>;

interface Status {
  healthy: boolean;
  problems: Identified[];
  notRun: NotRun[];
  lastRuns: LastRuns;
}

export async function status({ json }: JsonOption): Promise<number> {
  const found = await withProgress("Reading the cloud", readStatus);
  if (json) printJson(found);
  else console.log(textOfStatus(found));
  return found.healthy ? 0 : 1;
}

export async function readStatus(): Promise<Status> {
  const live = liveCloud(connectReader());
  const [workloads, cronJobs, { findings, advice, notRun }] = await Promise.all([
    live.workloads(),
    live.cronJobs(),
    runChecks(healthChecks, live, undefined),
  ]);
  if (!workloads.some(isOurs))
    throw new UserError("the cluster has no cloud", { remedy: "check KUBECONFIG, or run `pulumi up`" });
  const problems = [...findings, ...advice];
  const lastRuns = Object.entries(backupSchedules).map(([name, { noun }]) => [
    noun,
    cronJobs.find(({ metadata }) => metadata.name === name)?.status?.lastSuccessfulTime ?? null,
  ]);
  return {
    healthy: problems.length + notRun.length === 0,
    problems,
    notRun,
    lastRuns: Object.fromEntries(lastRuns),
  };
}

/** More findings of one check would push the others off the screen. */
const shownFindings = 5;

export function textOfStatus({ problems, notRun, lastRuns }: Status): string {
  const rows = healthChecks.map(({ id, ensures }) => {
    const own = problems.filter((problem) => problem.id === id);
    const failure = notRun.find((one) => one.id === id);
    if (failure) return `${paint("red", "UNKNOWN")} ${ensures}: ${failure.reason}`;
    if (own.length === 0) return `${paint("green", "ok     ")} ${ensures}`;
    const more =
      own.length > shownFindings ? `\n  and ${own.length - shownFindings} more; --json lists them all` : "";
    return `${paint("red", "FAILED ")} ${ensures}${textOfFindings(own.slice(0, shownFindings))}${more}`;
  });
  const ages = Object.entries(lastRuns).map(
    ([noun, time]) => `Last ${noun}: ${time ? ageOf(time) : "none yet"}.`,
  );
  return [...rows, "", ages.join(" ")].join("\n");
}

function ageOf(time: string): string {
  const hours = Math.floor((Date.now() - Date.parse(time)) / 3600_000);
  if (hours < 1) return "less than an hour ago";
  return hours < 48 ? `${hours} h ago` : `${Math.floor(hours / 24)} days ago`;
}
