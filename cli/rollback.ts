import { type Command, stackHelp } from "./command";

export const rollback: Command = {
  summary: "return a stack to an earlier update: settings, releases, and the data that they can read",
  help: `usage: genestack rollback NUMBER [--stack NAME] [--yes] [--allow-changes]
  Previews, asks, writes the settings of that update into the stack file, and runs \`pulumi up\`. If the older releases cannot
  read the current database schemas, it restores the last backup that they can read. See docs/restore.md.
  NUMBER           from \`genestack history\`
  --stack NAME     ${stackHelp}
  --yes            do not ask
  --allow-changes  also apply pending changes that the rollback did not cause`,
  run: async (args) => (await import("./rollback/run")).runRollback(args),
};
