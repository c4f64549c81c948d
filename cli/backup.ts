import type { Command } from "./command";
import type { Listed } from "./restore-points";

/** Loaded when it is called, for the sake of the others' start. */
export const backup: Command = {
  summary: "save all databases of the running cloud, or list what was saved",
  help: `usage: genestack backup [list] [--json]
  Makes a restore point, and reads it back. The cloud is that of KUBECONFIG.
  list    the restore points that there are, the newest first
  --json  the list for programs`,
  run: async (args) => {
    const { parse, printJson, UsageError } = await import("./command");
    const points = await import("./restore-points");
    const { positionals, values } = parse(args, { json: { type: "boolean", default: false } });
    const [action, ...others] = positionals;
    if ((action !== undefined && action !== "list") || others.length > 0)
      throw new UsageError(`unknown argument "${positionals.join(" ")}"`, {
        remedy: "genestack backup --help",
      });
    const schedule = await points.findSchedule();
    if (!schedule) throw points.noBackups();
    if (action === undefined) {
      console.log((await points.makeRestorePoint(schedule)).trim());
      return 0;
    }
    const found = await points.restorePoints(schedule);
    if (values.json) printJson(found);
    else console.log(found.map(textOf).join("\n") || "There are no restore points yet.");
    return 0;
  },
};

/** In one line: name, size on the server, reason, and how far its log leads. */
export function textOf(backup: Listed): string {
  if ("unreadable" in backup) return `${backup.name}  unreadable: ${backup.unreadable}`;
  const { name, why, databases, until } = backup;
  const bytes = Object.values(databases).reduce((sum, size) => sum + size, 0);
  return `${name}  ${(bytes / 1e6).toFixed(0).padStart(6)} MB in ${Object.keys(databases).length} databases, ${why}${until ? `, which ends at ${until}` : ""}`;
}
