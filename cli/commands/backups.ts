import type { CliCommand } from "./base";

/** Backup, restore and rollback. */
export function addBackupCommands(program: CliCommand): void {
  program
    .command("backup")
    .explain("Back up all databases, or list the backups", "A new backup is read back and verified.")
    .addArgument(program.createArgument("[action]", "List the backups, newest first").choices(["list"]))
    .stackOption("checkCluster")
    .jsonOption()
    .runs(async () => (await import("../backup")).backup);

  program
    .command("restore")
    .explain(
      "Restore a cloud from a backup",
      "Asks for confirmation, backs up the current data, and restores the databases and their encryption keys.",
      "Current passwords, revocations, owners and attachments stay, and what it cannot verify is frozen.",
      "If the stack has changed since the backup, it previews and runs `pulumi up`.",
      "On an empty cluster it deploys the cloud first. See docs/recover/restore.md.",
    )
    .argument(
      "[backup]",
      "A name from `genestack backup list`, a point in time in the same format, or latest",
    )
    .option("--services <names>", "Restore only these services' databases, such as glance,heat")
    .stackOption()
    .yesOption()
    .option("--allow-changes", "Also apply pending changes that the restore did not cause")
    .option("--dry-run", "Only list what it would keep, revive, freeze and reopen")
    .option("--as-is", "Take the backup as it is: without current access, owners and attachments")
    .option("--undo", "Return to the backup that the last restore took, as it is")
    .option("--drill", "Only test the newest backup, by loading it into a temporary MariaDB")
    .jsonOption()
    .runs(async () => (await import("../restore/run")).runRestore);

  program
    .command("unfreeze")
    .explain(
      "List or unfreeze what a restore has frozen",
      "Enables users and credentials, grants roles and sharing again, and unlocks instances and volumes that agree with libvirt.",
      "Without an argument it only lists them. See docs/recover/restore.md.",
    )
    .argument(
      "[owners...]",
      "A project or user by name or ID, with all that belongs to it, or the ID of a frozen item",
    )
    .option("--all", "Unfreeze everything")
    .stackOption("checkCluster")
    .yesOption()
    .jsonOption()
    .runs(async () => (await import("../unfreeze")).unfreeze);

  program
    .command("rollback")
    .explain(
      "Return a stack to an earlier update",
      "Previews, asks for confirmation, writes the settings of that update to the stack file, and runs `pulumi up`.",
      "If the older releases cannot read the current database schemas, it restores the last backup that they can read.",
      "See docs/recover/restore.md.",
    )
    .argument("<number>", "The update's number in `genestack history`")
    .stackOption()
    .yesOption()
    .option("--allow-changes", "Also apply pending changes that the rollback did not cause")
    .jsonOption()
    .runs(async () => (await import("../rollback/run")).runRollback);

  program
    .command("orphans")
    .explain(
      "List or remove data that a restore left behind",
      "Finds instances, volumes and images that have no record in the databases of Nova, Cinder and Glance.",
    )
    .option("--remove", "Delete the orphans and their data, except those listed as kept")
    .stackOption("checkCluster")
    .yesOption()
    .jsonOption()
    .runs(async () => (await import("../orphans")).orphans);
}
