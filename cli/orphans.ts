import { withCloudLock } from "./cloud-lock";
import { type JsonOption, UsageError } from "./command";
import { textOfConflicts } from "./orphans/conflicts";
import { type Findings, findOrphans, type Orphan } from "./orphans/find";
import { printJson, withLogOnStderr, withProgress } from "./output";
import { confirm, requireTerminal } from "./update/prompt";
import { warnOfUnfinishedRestore } from "./warnings";

export async function orphans(options: JsonOption & { remove?: boolean; yes?: boolean }): Promise<number> {
  if (options.yes && !options.remove)
    throw new UsageError("--yes has no effect without --remove", { remedy: "add --remove" });
  await warnOfUnfinishedRestore();
  const findings = await search();
  if (!options.remove) {
    if (options.json) printJson(findings);
    else printWithHint(findings);
    return 0;
  }
  const remove = (): Promise<Orphan[]> => removeOrphans(findings, options.yes);
  const removed = await (options.json ? withLogOnStderr(remove) : remove());
  if (options.json) printJson({ ...findings, removed });
  return removed.length === removable(findings).length ? 0 : 1;
}

const search = (): Promise<Findings> => withProgress("Looking for orphans", findOrphans);

/** Lists the orphans after a restore. A failure leaves the restore unfinished, because conflicts with libvirt are not frozen yet. */
export async function printOrphans(): Promise<Findings> {
  const findings = await search();
  printWithHint(findings);
  return findings;
}

const describe = ({ kind, id, location }: Orphan): string => `${kind} ${id} (${location})`;
const removable = ({ orphans }: Findings): Orphan[] => orphans.filter(({ keep }) => !keep);

function print({ orphans, notInspected, conflicts }: Findings): void {
  console.log(orphans.length === 0 ? "No orphans found." : "Orphans:");
  for (const orphan of orphans)
    console.log(`  ${describe(orphan)}${orphan.keep ? `, kept: ${orphan.keep}` : ""}`);
  if (notInspected.length > 0) console.log(["Not inspected:", ...notInspected].join("\n  "));
  if (conflicts.length > 0) console.log(textOfConflicts(conflicts));
}

function printWithHint(findings: Findings): void {
  print(findings);
  if (removable(findings).length > 0) console.log("To delete them, run `genestack orphans --remove`.");
}

/** Returns those that it has removed. */
async function removeOrphans(findings: Findings, yes = false): Promise<Orphan[]> {
  print(findings);
  const listed = removable(findings).map(describe);
  if (listed.length === 0) return [];
  console.log(
    `Orphans to delete: ${listed.length}. Instances are powered off. No backup contains their data.`,
  );
  if (!yes) {
    requireTerminal("pass --yes");
    if (!(await confirm("Delete them?"))) return [];
  }
  return withCloudLock("orphans --remove", () => removeListed(listed));
}

async function removeListed(listed: string[]): Promise<Orphan[]> {
  // The prompt may have been open for long.
  const current = removable(await search());
  const removed: Orphan[] = [];
  for (const name of listed) {
    const orphan = current.find((one) => describe(one) === name);
    await orphan?.remove();
    console.log(
      orphan ? `Removed ${name}` : `Skipped ${name}: its state changed. Run \`genestack orphans\` again.`,
    );
    if (orphan) removed.push(orphan);
  }
  return removed;
}
