import { type JsonOption, type StackOption, UsageError } from "./command";
import { printJson, withProgress } from "./output";
import { chooseStack, stackFolder } from "./stack";
import { type Changes, readUpdates, type Update } from "./updates";

export async function history(options: StackOption & JsonOption & { last?: string }): Promise<number> {
  const { last } = options;
  if (last !== undefined && !/^[1-9]\d*$/.test(last))
    throw new UsageError(`--last ${last} is not a positive number`, { remedy: "--last 5" });
  const stack = await chooseStack(options.stack);
  const updates = await withProgress("Reading the history", () => readUpdates(stack, stackFolder()));
  const shown = updates.slice(0, last === undefined ? undefined : Number(last));
  if (options.json) printJson(shown);
  else console.log(shown.map(textOf).join("\n\n") || `Stack "${stack}" has no updates yet.`);
  return 0;
}

/** More than that, of a stack file that was written anew, would fill the screen. */
const maximumSettings = 20;

export function textOf(update: Update): string {
  const { number, kind, start, result, commit, dirty, author, user, rotated, objects, releases, settings } =
    update;
  const what =
    commit &&
    `commit ${commit.slice(0, 10)}${dirty ? ", with uncommitted changes" : ""}, written by ${author}`;
  const counts = Object.entries(objects).map(
    ([action, count]) => `${count} ${action.replace(/^(create|update|replace|delete)$/, "$1d")}`,
  );
  const changed = Object.entries(settings);
  return [
    `${number}  ${minuteOf(start)}  ${kind === "update" ? "" : `${kind} `}${result}`,
    ...(user ? [`run by ${user}`] : []),
    ...(what ? [what] : []),
    ...(rotated.length > 0 ? [`rotated passwords: ${rotated.join(", ")}`] : []),
    ...(counts.length > 0 ? [`objects: ${counts.join(", ")}`] : ["no object changed"]),
    ...linesOf("release of ", releases),
    ...(changed.length > maximumSettings
      ? [`${changed.length} settings, see --json`]
      : linesOf("", settings)),
  ].join("\n   ");
}

/** A time of Pulumi's as people read it: 2026-12-22 06:30 UTC. */
export const minuteOf = (time: string): string => time.replace("T", " ").replace(/:\d\d(\.\d+)?Z$/, " UTC");

export const linesOf = (before: string, changes: Changes): string[] =>
  Object.entries(changes).map(([name, [old = "none", now = "none"]]) => `${before}${name}: ${old} -> ${now}`);
