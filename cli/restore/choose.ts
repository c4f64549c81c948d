import { UserError } from "../../lib/error";
import { textOf } from "../backup";
import { isReadable, type Listed, type RestorePoint } from "../restore-points";

/** The backup that covers what was asked for, and the moment to restore. */
export function chooseBackup(asked: string, listed: Listed[]): { backup: RestorePoint; moment: string } {
  const backups = listed.filter(isReadable);
  const unreadable = listed.filter((one) => !isReadable(one));
  const named = unreadable.find(({ name }) => name === asked);
  if (named)
    throw new UserError(`cannot restore ${textOf(named)}`, {
      remedy: "choose another one: genestack backup list",
    });
  const backup = asked === "latest" ? latestOf(backups) : covering(asked, backups);
  if (!backup) throw notCovered(asked, listed);
  if (asked !== "latest") return { backup, moment: asked };
  for (const skipped of unreadable.filter(({ name }) => name > endOf(backup)))
    console.error(`warning: skipping the newer backup ${textOf(skipped)}`);
  return { backup, moment: endOf(backup) };
}

/** The backup that the last restore took of the data that it replaced, and its services unless it restored all. */
export function chooseUndo(listed: Listed[]): { point: string; services?: string[] } {
  const backup = listed.filter(isReadable).find(isBeforeRestore);
  if (!backup)
    throw new UserError("no backup was taken before a restore, or it has expired", {
      remedy: "choose a backup from `genestack backup list`, and restore it with --as-is",
    });
  const newer = listed.find((one) => !isReadable(one) && one.name > backup.name);
  if (newer) console.error(`warning: skipping the newer backup ${textOf(newer)}`);
  return { point: backup.name, services: /\((.+)\)$/.exec(backup.why)?.[1]!.split(", ") };
}

/** scripts/restore_points.py writes the reasons. */
const isBeforeRestore = ({ why }: RestorePoint): boolean => why.startsWith("before the restore");

const endOf = ({ name, until = name }: RestorePoint): string => until;

/** Leaves out the data that a restore replaced. */
function latestOf(backups: RestorePoint[]): RestorePoint | undefined {
  const own = backups.filter((backup) => !isBeforeRestore(backup));
  const last = own.map(endOf).sort().at(-1);
  return own.find((backup) => endOf(backup) === last);
}

const covering = (moment: string, backups: RestorePoint[]): RestorePoint | undefined =>
  backups.find(({ name }) => name === moment) ??
  backups.find((backup) => backup.name <= moment && moment <= endOf(backup));

/** The binary log can have gaps. */
function notCovered(asked: string, listed: Listed[]): UserError {
  const earlier = latestOf(listed.filter(isReadable).filter((backup) => endOf(backup) < asked));
  return new UserError(`no backup covers ${asked}`, {
    why: earlier && `the closest earlier moment is ${endOf(earlier)}`,
    remedy: listed.length > 0 ? `choose one of\n  ${listed.map(textOf).join("\n  ")}` : "genestack backup",
  });
}
