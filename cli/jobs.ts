import { setTimeout as sleep } from "node:timers/promises";
import type { KubeObject } from "../components/chart/object";
import { UserError } from "../lib/error";
import { attempt, run, type RunOptions } from "../lib/run";

const namespace = "openstack";

/** A user's kuberc can make `kubectl delete` ask. Without an answer it deletes nothing, and exits with 0. */
const noPrompt = "--interactive=false";

/** Runs kubectl in the cloud's namespace. */
export function kubectl(args: string[], options: RunOptions = {}): Promise<string> {
  const flags = [`--namespace=${namespace}`, ...(args[0] === "delete" ? [noPrompt] : [])];
  return run("kubectl", [...args, ...flags], { timeout: 60, ...options });
}

/** What `kubectl get` lists there. */
export const list = async (...args: string[]): Promise<KubeObject[]> =>
  (JSON.parse(await kubectl(["get", ...args, "--output=json"])) as { items: KubeObject[] }).items;

export class JobFailed extends UserError {
  constructor(readonly output: string) {
    super("the Job failed", { why: output });
  }
}

export interface CronJob {
  spec: { jobTemplate: { spec: JobSpec } };
}
interface Container {
  command: string[];
}
interface JobSpec {
  template: { metadata: object; spec: { initContainers?: Container[]; containers: [Container] } };
  [field: string]: unknown;
}

export async function findCronJob(name: string): Promise<CronJob | undefined> {
  const args = ["get", "cronjob", "--namespace", namespace, name, "--ignore-not-found", "--output=json"];
  const json = await run("kubectl", args, { timeout: 60 });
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
  const job = (await run("kubectl", create, { input: JSON.stringify(object), timeout: 60 })).trim();
  try {
    const isDone = await ended(job, signal);
    const all = ["logs", "--namespace", namespace, job, "--all-containers", "--tail=-1"];
    const { stdout, stderr } = await attempt("kubectl", all, { timeout: 60 });
    if (isDone) return stdout;
    throw new JobFailed((stdout || stderr).trim());
  } finally {
    const remove = ["delete", "--namespace", namespace, job, "--wait=false", noPrompt];
    await attempt("kubectl", remove, { timeout: 60 });
  }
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
  for (;;) {
    signal?.throwIfAborted();
    const get = ["get", "--namespace", namespace, job, "--output=json"];
    const outcome = outcomeOf(JSON.parse(await run("kubectl", get, { timeout: 60 })) as KubeObject);
    if (outcome) return outcome === "Complete";
    await refuseImpossible(job);
    await sleep(1000);
  }
}

/** A pod that lacks something of its environment waits for ever. */
async function refuseImpossible(job: string): Promise<void> {
  const selector = `--selector=batch.kubernetes.io/job-name=${job.split("/").pop()}`;
  const waiting = "{.items[*].status['initContainerStatuses','containerStatuses'][*].state.waiting}";
  const output = `--output=jsonpath=${waiting}`;
  const { stdout } = await attempt("kubectl", ["get", "pods", "--namespace", namespace, selector, output], {
    timeout: 60,
  });
  if (stdout.includes("CreateContainerConfigError"))
    throw new UserError("the Job cannot start", {
      why: stdout,
      remedy: "create the Secret that genestack:backup.target names, with all its keys",
    });
}
