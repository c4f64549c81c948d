import { messageOf } from "../components/error";
import { type Command, parse, UsageError } from "./command";
import { type Findings, findOrphans, type Orphan } from "./orphans/find";
import { confirm, requireTerminal } from "./update/prompt";

export const orphans: Command = {
  summary: "list or remove instances, volumes and images that a restore left without a database record",
  help: `usage: genestack orphans [--remove [--yes]]
  Compares the compute nodes and stores of the cluster in KUBECONFIG with the databases of Nova, Cinder and Glance.
  --remove  delete the orphans and their data, except those listed as kept
  --yes     do not ask`,
  run: async (args) => {
    const { values, positionals } = parse(args, {
      remove: { type: "boolean", default: false },
      yes: { type: "boolean", default: false },
    });
    if (positionals.length > 0)
      throw new UsageError(`unexpected argument "${positionals[0]}"`, { remedy: "genestack orphans --help" });
    if (values.yes && !values.remove)
      throw new UsageError("--yes has no effect without --remove", { remedy: "add --remove" });
    if (values.remove) return removeOrphans(values.yes);
    printWithHint(await findOrphans());
    return 0;
  },
};

/** Lists the orphans after a restore. Never throws: the restore itself has succeeded. */
export async function printOrphans(): Promise<void> {
  try {
    printWithHint(await findOrphans());
  } catch (error) {
    console.error(`Cannot list orphans: ${messageOf(error)}\nRun \`genestack orphans\` later.`);
  }
}

const describe = ({ kind, id, location }: Orphan): string => `${kind} ${id} (${location})`;
const removable = ({ orphans }: Findings): Orphan[] => orphans.filter(({ keep }) => !keep);

function print({ orphans, notInspected }: Findings): void {
  console.log(orphans.length === 0 ? "No orphans found." : "Orphans:");
  for (const orphan of orphans)
    console.log(`  ${describe(orphan)}${orphan.keep ? `, kept: ${orphan.keep}` : ""}`);
  if (notInspected.length > 0) console.log(["Not inspected:", ...notInspected].join("\n  "));
}

function printWithHint(findings: Findings): void {
  print(findings);
  if (removable(findings).length > 0) console.log("To delete them, run `genestack orphans --remove`.");
}

async function removeOrphans(yes: boolean): Promise<number> {
  const findings = await findOrphans();
  print(findings);
  const listed = removable(findings).map(describe);
  if (listed.length === 0) return 0;
  console.log(
    `Orphans to delete: ${listed.length}. Instances are powered off. No backup contains their data.`,
  );
  if (!yes) {
    requireTerminal("pass --yes");
    if (!(await confirm("Delete them?"))) return 1;
  }
  // The prompt may have been open for long.
  const current = removable(await findOrphans());
  let code = 0;
  for (const name of listed) {
    const orphan = current.find((one) => describe(one) === name);
    await orphan?.remove();
    console.log(
      orphan ? `Removed ${name}` : `Skipped ${name}: its state changed. Run \`genestack orphans\` again.`,
    );
    if (!orphan) code = 1;
  }
  return code;
}
