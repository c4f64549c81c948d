import { UserError } from "../lib/error";
import { type CronJob, findCronJob, type PodSpec, runJob } from "./jobs";
import { withProgress } from "./output";

/* Restore points are known to the pods that make them: what is asked about them here is asked in a Job like theirs. */

/** What a restore point says of itself, see components/backup/scripts/restore_points.py. */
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
  /** Checksum of each database's schema. Not in format 1. */
  schemas?: Record<string, string>;
  /** UID of a Secret in the cluster that took it. Not in format 1. */
  origin?: string;
  /** The last moment to which its log leads, where it has one. */
  until?: string;
}

/** An unreadable backup is damaged, or belongs to another encryption key or domain. */
export type Listed = RestorePoint | { name: string; unreadable: string };

export const isReadable = (backup: Listed): backup is RestorePoint => !("unreadable" in backup);

/** The CronJob that makes restore points, or tries the newest one; undefined where there is no cloud that has it. */
export const findSchedule = (name: "points" | "drill" = "points"): Promise<CronJob | undefined> =>
  findCronJob(`backup-${name}`);

export const noBackups = (): UserError =>
  new UserError("the cluster has no cloud with backups", {
    remedy: "check KUBECONFIG, or run `pulumi up` to deploy them",
  });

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
  const asLister = (pod: PodSpec): void => {
    const [container] = pod.containers;
    const [python, program] = container.command;
    container.command = [python!, program!, "list"];
    delete pod.initContainers;
  };
  const output = await withProgress("Listing the backups", () => runJob(schedule, asLister));
  return output
    .split("\n")
    .filter(isEntry)
    .map((line) => JSON.parse(line) as Listed);
}

const isEntry = (line: string): boolean => line.startsWith("{");

/** What a cloud loses that gets the data of a moment, or only that of some services. */
export async function lossSince(schedule: CronJob, moment: string, services?: string[]): Promise<string> {
  const where = services ? ` in the databases of ${services.join(", ")}` : "";
  const loss = `All changes${where} after ${moment} will be lost. A backup is taken first.`;
  const rows = await withProgress("Counting new rows", () =>
    runJob(schedule, asReader("count-rows.sh", moment)),
  ).catch(() => undefined);
  // The programs of a cloud that another commit has made may not know.
  if (rows === undefined) return loss;
  const counts = rows
    .trim()
    .split("\n")
    .filter((line) => services === undefined || services.includes(line.split("\t")[0]!))
    .map((line) => line.replace("\t", " "));
  return `${loss} New rows since then: ${counts.join(", ") || "none"}.`;
}

/** The current version of each database's schema, as in a backup's `schemas`. Undefined where they cannot be read. */
export async function schemaVersions(schedule: CronJob): Promise<Record<string, string> | undefined> {
  const output = await runJob(schedule, asReader("schema-versions.sh")).catch(() => "");
  const rows = [...output.matchAll(/^(\w+)\t(\d+)$/gm)].map(([, database, version]) => [database, version]);
  return rows.length > 0 ? Object.fromEntries(rows) : undefined;
}

/** Makes a pod run only a script, with the account that dumps the databases. */
const asReader =
  (script: string, ...args: string[]) =>
  (pod: PodSpec): void => {
    const dump = pod.initContainers!.find(({ command }) => command[1]?.endsWith("/dump-databases.sh"))!;
    const [bash, path, , ...server] = dump.command;
    dump.command = [bash!, path!.replace(/[^/]+$/, script), ...args, ...server];
    pod.containers = [dump];
    delete pod.initContainers;
  };
