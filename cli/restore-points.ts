import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "../components/error";
import { attempt, run } from "../local/run";

/* Restore points are known to the pods that make them: what is asked about them here is asked in a Job like theirs. */

/** What a restore point says of itself, see components/openstack/programs/restore_points.py. */
export interface RestorePoint {
  /** The time at which it was made: 20261222T011500Z. */
  name: string;
  cloud: string;
  /** What it was made for: an update, a restore, the schedule, someone. */
  why: string;
  /** Of each service's tables. */
  releases: Record<string, string>;
  /** Bytes of each database on its server. */
  databases: Record<string, number>;
  /** The last moment to which its log leads, where it has one. */
  until?: string;
}

/** An unreadable backup is damaged, or was encrypted with another key. */
export type Listed = RestorePoint | { name: string; unreadable: string };

export const isReadable = (backup: Listed): backup is RestorePoint => !("unreadable" in backup);

class JobFailed extends UserError {
  constructor(readonly output: string) {
    super("the Job has failed", { why: output });
  }
}

const namespace = "openstack";

/** The CronJob that makes restore points, or tries the newest one; undefined where there is no cloud that has it. */
export async function findSchedule(name: "points" | "drill" = "points"): Promise<CronJob | undefined> {
  const cronJob = `backup-${name}`;
  const args = ["get", "cronjob", "--namespace", namespace, cronJob, "--ignore-not-found", "--output=json"];
  const json = await run("kubectl", args, { timeout: 60 });
  return json.trim() === "" ? undefined : (JSON.parse(json) as CronJob);
}

export const noBackups = (): UserError =>
  new UserError("the cluster has no cloud that makes restore points", {
    remedy: "run `pulumi up`, which makes what they need",
  });

interface CronJob {
  spec: { jobTemplate: { spec: JobSpec } };
}
interface Container {
  command: string[];
}
interface JobSpec {
  template: { metadata: object; spec: { initContainers?: Container[]; containers: [Container] } };
  [field: string]: unknown;
}

/** Makes a restore point now, and returns what is said about it. */
export function makeRestorePoint(schedule: CronJob): Promise<string> {
  return runJob(schedule, (pod) => {
    const [container] = pod.containers;
    container.command = [...container.command.slice(0, -1), "by hand"];
  });
}

/** Restores the newest restore point beside the cloud, and returns what is said about it. */
export const tryRestorePoint = (schedule: CronJob): Promise<string> => runJob(schedule, () => {});

/** All restore points, the newest first. */
export async function restorePoints(schedule: CronJob): Promise<Listed[]> {
  const output = await runJob(schedule, (pod) => {
    const [container] = pod.containers;
    const [python, program] = container.command;
    container.command = [python!, program!, "list"];
    delete pod.initContainers;
  }).catch(partialList);
  return output
    .split("\n")
    .filter(isEntry)
    .map((line) => JSON.parse(line) as Listed);
}

const isEntry = (line: string): boolean => line.startsWith("{");

/** In clouds that earlier versions deployed, the listing ends at the first unreadable backup. */
function partialList(error: unknown): string {
  if (!(error instanceof JobFailed)) throw error;
  const lines = error.output.split("\n");
  if (!lines.some(isEntry)) throw error;
  console.error(
    `warning: older backups are not listed: ${lines.filter((line) => !isEntry(line)).join("\n")}`,
  );
  return error.output;
}

/** What a cloud loses that gets the data of a moment, or only that of some services. */
export async function lossSince(schedule: CronJob, moment: string, services?: string[]): Promise<string> {
  const where = services ? ` in the databases of ${services.join(", ")}` : "";
  const loss = `All changes${where} after ${moment} will be lost. A backup is taken first.`;
  const rows = await runJob(schedule, (pod) => {
    const dump = pod.initContainers!.find(({ command }) => command[1]?.endsWith("/dump-databases.sh"))!;
    const [bash, script, , ...server] = dump.command;
    dump.command = [bash!, script!.replace(/[^/]+$/, "count-rows.sh"), moment, ...server];
    pod.containers = [dump];
    delete pod.initContainers;
  }).catch(() => undefined);
  // The programs of a cloud that another commit has made may not know.
  if (rows === undefined) return loss;
  const counts = rows
    .trim()
    .split("\n")
    .filter((line) => services === undefined || services.includes(line.split("\t")[0]!))
    .map((line) => line.replace("\t", " "));
  return `${loss} New rows since then: ${counts.join(", ") || "none"}.`;
}

type PodSpec = JobSpec["template"]["spec"];

/**
 * Runs a Job as the schedule would, changed a little, and returns what it wrote. The pod keeps the CronJob's nodeSelector and
 * tolerations, and the labels that its NetworkPolicies select.
 */
async function runJob(schedule: CronJob, change: (pod: PodSpec) => void): Promise<string> {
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
    const isDone = await ended(job);
    const all = ["logs", "--namespace", namespace, job, "--all-containers", "--tail=-1"];
    const { stdout, stderr } = await attempt("kubectl", all, { timeout: 60 });
    if (isDone) return stdout;
    throw new JobFailed((stdout || stderr).trim());
  } finally {
    const remove = ["delete", "--namespace", namespace, job, "--wait=false"];
    await attempt("kubectl", remove, { timeout: 60 });
  }
}

interface Condition {
  type: string;
  status: string;
}

/** Waits for its end, and tells whether it has succeeded. */
async function ended(job: string): Promise<boolean> {
  for (;;) {
    const get = ["get", "--namespace", namespace, job, "--output=json"];
    const { status } = JSON.parse(await run("kubectl", get, { timeout: 60 })) as {
      status: { conditions?: Condition[] };
    };
    const is = (type: string) =>
      status.conditions?.some((condition) => condition.type === type && condition.status === "True");
    if (is("Complete")) return true;
    if (is("Failed")) return false;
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
      remedy: "make the Secret that genestack:backup.target names, with all its keys",
    });
}
