import { UserError } from "../lib/error";
import type { CronJob } from "../lib/kube/objects";
import { entriesIn, findCronJob, runRequest } from "./jobs";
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

/** All restore points, the newest first. */
export const restorePoints = async (schedule: CronJob): Promise<Listed[]> =>
  entriesIn(await withProgress("Listing the backups", () => runRequest(schedule, { action: "list" })));

/** What a cloud loses that gets the data of a moment, or only that of some services. */
export async function lossSince(schedule: CronJob, moment: string, services?: string[]): Promise<string> {
  const where = services ? ` in the databases of ${services.join(", ")}` : "";
  const loss = `All changes${where} after ${moment} will be lost. A backup is taken first.`;
  const rows = await withProgress("Counting new rows", () =>
    runRequest(schedule, { action: "count-rows", since: moment }),
  ).catch(() => undefined);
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
  const output = await runRequest(schedule, { action: "schema-versions" }).catch(() => "");
  const rows = [...output.matchAll(/^(\w+)\t(\d+)$/gm)].map(([, database, version]) => [database, version]);
  return rows.length > 0 ? Object.fromEntries(rows) : undefined;
}
