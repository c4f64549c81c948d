import { type Command, stackHelp } from "./command";

export const restore: Command = {
  summary: "restore a cloud from a backup",
  help: `usage: genestack restore BACKUP [--services NAMES] [--stack NAME] [--yes] [--allow-changes]
       genestack restore --drill
  Asks, backs up the current data, and restores the databases and their encryption keys. If the stack has changed since the
  backup, it previews and runs \`pulumi up\`. On an empty cluster it deploys the cloud first. See docs/restore.md.
  BACKUP            a name from \`genestack backup list\`, a moment of the binary log in the same form, or latest
  --services NAMES  restore only these databases, such as glance,heat
  --stack NAME      ${stackHelp}
  --yes             do not ask
  --allow-changes   also apply pending changes that the restore did not cause
  --drill           load the newest backup into a temporary MariaDB and check it`,
  run: async (args) => (await import("./restore/run")).runRestore(args),
};
