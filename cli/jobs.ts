import { setTimeout as sleep } from "node:timers/promises";
import type { KubeObject } from "../components/chart/object";
import { UserError } from "../lib/error";
import { attemptKubectl, runKubectl } from "../lib/kube-context";
import { detached, list, namespace, noPrompt, retrySeconds, withRetries } from "./kubectl";

export class JobFailed extends UserError {
  constructor(readonly output: string) {
    super("the Job failed", { why: output });
  }
}

export interface CronJob {
  spec: { jobTemplate: { spec: JobSpec } };
}
export interface Container {
  name?: string;
  command: string[];
  env?: { name: string; value?: string }[];
}
interface JobSpec {
  template: { metadata: object; spec: { initContainers?: Container[]; containers: [Container] } };
  [field: string]: unknown;
}

export async function findCronJob(name: string): Promise<CronJob | undefined> {
  const args = ["get", "cronjob", "--namespace", namespace, name, "--ignore-not-found", "--output=json"];
  const json = await runKubectl(args, { timeout: 60 });
  return json.trim() === "" ? undefined : (JSON.parse(json) as CronJob);
}

export type PodSpec = JobSpec["template"]["spec"];

/**
 * Runs a Job as the schedule would, changed a little, and returns what it wrote. The pod keeps the CronJob's nodeSelector and
 * tolerations, and the labels that its NetworkPolicies select.
 *
 * @param signal deletes the Job
 */
export async function runJob(
  schedule: CronJob,
  change: (pod: PodSpec) => void,
  signal?: AbortSignal,
): Promise<string> {
  const spec = structuredClone(schedule.spec.jobTemplate.spec);
  change(spec.template.spec);
  const object = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { generateName: "backup-by-hand-", namespace },
    // Should nobody be left to delete it.
    spec: { ...spec, backoffLimit: 0, ttlSecondsAfterFinished: 3600 },
  };
  const create = ["create", "--filename=-", "--output=name"];
  const job = (await runKubectl(create, { ...detached, input: JSON.stringify(object) })).trim();
  try {
    const isDone = await ended(job, signal);
    const logs = ["logs", "--namespace", namespace, job, "--all-containers", "--tail=-1"];
    if (isDone) return await withRetries(() => runKubectl(logs, detached), retrySeconds.logs, signal);
    // This fails at the first container that never started.
    const { stdout, stderr } = await attemptKubectl(logs, detached);
    throw new JobFailed((stdout || stderr).trim());
  } finally {
    await deleteJob(job);
  }
}

/** Only warns, because an error would hide the Job's result. */
async function deleteJob(job: string): Promise<void> {
  const remove = ["delete", "--namespace", namespace, job, "--wait=false", "--ignore-not-found", noPrompt];
  await withRetries(() => runKubectl(remove, detached), retrySeconds.cleanup).catch(() =>
    console.error(`warning: ${job} may still be running. Delete it: kubectl delete ${job} -n ${namespace}`),
  );
}

/** Undefined until the Job has ended. */
export function outcomeOf({ status }: KubeObject): "Complete" | "Failed" | undefined {
  const conditions: { type: string; status: string }[] = status?.conditions ?? [];
  return (["Complete", "Failed"] as const).find((type) =>
    conditions.some((condition) => condition.type === type && condition.status === "True"),
  );
}

/** Waits for its end, and tells whether it has succeeded. */
async function ended(job: string, signal?: AbortSignal): Promise<boolean> {
  const get = ["get", "--namespace", namespace, job, "--output=json"];
  let reported: string | undefined;
  for (;;) {
    const json = await withRetries(() => runKubectl(get, detached), retrySeconds.status, signal);
    const outcome = outcomeOf(JSON.parse(json) as KubeObject);
    if (outcome) return outcome === "Complete";
    const blocker = await blockerOf(job);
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

interface Blocker {
  reason: string;
  message: string;
}

const blockingReasons = [
  "Unschedulable",
  "ImagePullBackOff",
  "InvalidImageName",
  "CreateContainerConfigError",
];

/** Why the Job's pod does not start. Kubernetes would keep it pending without a time limit. */
async function blockerOf(job: string): Promise<Blocker | undefined> {
  const selector = `--selector=batch.kubernetes.io/job-name=${job.split("/").pop()}`;
  const [pod] = await list("pods", selector).catch(() => []);
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = pod?.status ?? {};
  const waiting = [...initContainerStatuses, ...containerStatuses].flatMap(
    ({ state }) => state.waiting ?? [],
  );
  return [...conditions, ...waiting].find(({ reason }: Blocker) => blockingReasons.includes(reason));
}
