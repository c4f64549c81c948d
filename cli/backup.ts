import type { JsonOption } from "./command";
import { recordSuccess, runRequest } from "./jobs";
import { printJson, table, withProgress } from "./output";
import {
  findSchedule,
  isReadable,
  type Listed,
  noBackups,
  type RestorePoint,
  restorePoints,
} from "./restore-points";
import { warnOfUnfinishedRestore } from "./warnings";

export async function backup(action: "list" | undefined, { json }: JsonOption): Promise<number> {
  const schedule = await findSchedule();
  if (!schedule) throw noBackups();
  await warnOfUnfinishedRestore();
  if (action === "list") {
    const found = await restorePoints(schedule);
    if (json) printJson(found);
    else console.log(found.length > 0 ? tableOf(found) : "There are no backups yet.");
    return 0;
  }
  const output = (
    await withProgress("Backing up the databases", () =>
      runRequest(schedule, { action: "save", why: "by hand" }),
    )
  ).trim();
  await recordSuccess(schedule);
  // Null if the cloud has no databases yet.
  if (json) printJson({ name: /^\d{8}T\d{6}Z(?=: )/m.exec(output)?.[0] ?? null, output });
  else console.log(output);
  return 0;
}

const sizeOf = ({ databases }: RestorePoint): string =>
  `${(Object.values(databases).reduce((sum, bytes) => sum + bytes, 0) / 1e6).toFixed(0)} MB`;

const countOf = ({ databases }: RestorePoint): number => Object.keys(databases).length;

const tableOf = (backups: Listed[]): string =>
  table(
    ["name", "size", "databases", "binary log until", "reason"],
    backups.map((one) =>
      isReadable(one)
        ? [one.name, sizeOf(one), String(countOf(one)), one.until ?? "-", one.why]
        : [one.name, "-", "-", "-", `unreadable: ${one.unreadable}`],
    ),
  );

/** A backup in one line, for prompts and errors. */
export function textOf(backup: Listed): string {
  if (!isReadable(backup)) return `${backup.name}  unreadable: ${backup.unreadable}`;
  const log = backup.until ? `, binary log until ${backup.until}` : "";
  return `${backup.name}  ${sizeOf(backup)} in ${countOf(backup)} databases, ${backup.why}${log}`;
}
