import { setTimeout as sleep } from "node:timers/promises";
import { type BackupRequest, podFor } from "../components/backup/steps";
import { messageOf, UserError } from "../lib/error";
import { detached, find, kubectl, list, namespace, readJson } from "../lib/kube/client";
import { KubeError } from "../lib/kube/error";
import { blockerOf, type CronJob, type Job, outcomeOf, type PodSpec } from "../lib/kube/objects";
import { retrySeconds, withRetries } from "../lib/kube/retry";

export class JobFailed extends UserError {
  constructor(readonly output: string) {
    super("the Job failed", { why: output });
  }
}

export const findCronJob = (name: string): Promise<CronJob | undefined> => find(kubectl, "cronjobs", name);

export const podOf = ({ spec }: CronJob): PodSpec => spec.jobTemplate.spec.template.spec;

/**
 * Runs a Job as the CronJob would, but with this pod, and returns its log. The pod keeps the labels that the CronJob's
 * NetworkPolicies select.
 *
 * @param signal deletes the Job
 */
export async function runJob(cronJob: CronJob, pod: PodSpec, signal?: AbortSignal): Promise<string> {
  const { spec } = cronJob.spec.jobTemplate;
  const object = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { generateName: "backup-by-hand-" },
    // Should nobody be left to delete it.
    spec: {
      ...spec,
      template: { ...spec.template, spec: pod },
      backoffLimit: 0,
      ttlSecondsAfterFinished: 3600,
    },
  };
  const create = ["create", "--filename=-", "--output=name"];
  const job = (await kubectl(create, { ...detached, input: JSON.stringify(object) })).trim();
  try {
    const readLog = (): Promise<string> => kubectl(["logs", job, "--all-containers", "--tail=-1"], detached);
    if (await hasSucceeded(job, signal)) return await withRetries(readLog, retrySeconds.logs, signal);
    // This fails at the first container that never started.
    const log = await readLog().catch((error: KubeError) => error.stdout || error.message);
    throw new JobFailed(log.trim());
  } finally {
    await deleteJob(job);
  }
}

/** Only warns, because an error would hide the Job's result. */
async function deleteJob(job: string): Promise<void> {
  const remove = ["delete", job, "--wait=false", "--ignore-not-found"];
  await withRetries(() => kubectl(remove, detached), retrySeconds.cleanup).catch(() =>
    console.error(`warning: ${job} may still be running. Delete it: kubectl delete ${job} -n ${namespace}`),
  );
}

/** Waits for its end. */
async function hasSucceeded(job: string, signal?: AbortSignal): Promise<boolean> {
  const read = (): Promise<Job> => readJson(kubectl, ["get", job, "--output=json"], detached);
  const selector = `--selector=batch.kubernetes.io/job-name=${job.split("/").pop()}`;
  let reported: string | undefined;
  for (;;) {
    const outcome = outcomeOf(await withRetries(read, retrySeconds.status, signal));
    if (outcome) return outcome === "Complete";
    const [pod] = await list(kubectl, "pods", selector).catch(() => []);
    const blocker = pod && blockerOf(pod);
    if (blocker?.reason === "CreateContainerConfigError")
      throw new UserError("the Job cannot start", {
        why: blocker.message,
        remedy: "create the Secret that genestack:backup.target names, with all its keys",
      });
    if (blocker && blocker.reason !== reported) {
      reported = blocker.reason;
      console.error(`warning: ${job} is waiting: ${blocker.reason}: ${blocker.message}`);
    }
    await sleep(1000);
  }
}

/** Runs a request in a pod like those of one of the backups' CronJobs, and returns its log. */
export const runRequest = (cronJob: CronJob, request: BackupRequest, signal?: AbortSignal): Promise<string> =>
  runJob(cronJob, podFor(request, podOf(cronJob)), signal);

/** The lines of a log that are JSON objects. */
export const entriesIn = <Entry>(log: string): Entry[] =>
  log
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as Entry);

/** Lets a run by hand count for `genestack status` and the alerts, as a scheduled one does. */
export async function recordSuccess({ metadata }: CronJob): Promise<void> {
  const patch = JSON.stringify({
    status: { lastSuccessfulTime: new Date().toISOString().replace(/\.\d+/, "") },
  });
  await kubectl([
    "patch",
    "cronjobs",
    metadata.name,
    "--subresource=status",
    "--type=merge",
    `--patch=${patch}`,
  ]).catch((error: unknown) => console.error(`warning: the success was not recorded: ${messageOf(error)}`));
}
