import { type Command, stackHelp } from "./command";
import type { Changes, Update } from "./updates";

/** Loaded when it is called, for the sake of the others' start. */
export const history: Command = {
  summary: "list the updates of a stack: when, what was deployed, and what it changed",
  help: `usage: genestack history [--stack NAME] [--last COUNT] [--json]
  Reads the history that Pulumi keeps with the stack's state; the newest update is first.
  --stack NAME  ${stackHelp}
  --last COUNT  only so many; default: all
  --json        for programs, with each setting and release that changed`,
  run: async (args) => {
    const { parse, printJson, UsageError } = await import("./command");
    const { chooseStack, stackFolder, stackOption } = await import("./stack");
    const { readUpdates } = await import("./updates");
    const { values } = parse(args, {
      ...stackOption,
      last: { type: "string" },
      json: { type: "boolean", default: false },
    });
    if (values.last !== undefined && !/^[1-9]\d*$/.test(values.last))
      throw new UsageError(`--last ${values.last} is no number of updates`, { remedy: "--last 5" });
    const stack = await chooseStack(values.stack);
    const updates = await readUpdates(stack, stackFolder());
    const shown = updates.slice(0, values.last === undefined ? undefined : Number(values.last));
    if (values.json) printJson(shown);
    else console.log(shown.map(textOf).join("\n\n") || `The stack ${stack} has no updates yet.`);
    return 0;
  },
};

/** More than that, of a stack file that was written anew, would fill the screen. */
const maximumSettings = 20;

export function textOf(update: Update): string {
  const { number, kind, start, result, commit, dirty, author, objects, releases, settings } = update;
  const what = commit && `commit ${commit.slice(0, 10)}${dirty ? ", with other changes" : ""}, by ${author}`;
  const counts = Object.entries(objects).map(
    ([action, count]) => `${count} ${action.replace(/^(create|update|replace|delete)$/, "$1d")}`,
  );
  const changed = Object.entries(settings);
  return [
    `${number}  ${minuteOf(start)}  ${kind === "update" ? "" : `${kind} `}${result}`,
    ...(what ? [what] : []),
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
