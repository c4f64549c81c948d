import { UserError } from "../lib/error";
import type { CronJob } from "../lib/kube/objects";
import { withCloudLock } from "./cloud-lock";
import { type JsonOption, UsageError } from "./command";
import { entriesIn, runRequest } from "./jobs";
import { type Conflict, textOfConflicts } from "./orphans/conflicts";
import { findOrphans } from "./orphans/find";
import { withProgress, withResult } from "./output";
import { type Finding, textOfFindings } from "./restore/findings";
import { findRestoreTemplate, noRestoreTemplate } from "./restore/template";
import { confirm, requireTerminal } from "./update/prompt";
import { warnOfUnfinishedRestore } from "./warnings";

interface UnfreezeOptions extends JsonOption {
  all?: boolean;
  yes?: boolean;
}

interface Unfrozen {
  /** What was frozen when the command began, as far as it was chosen. */
  frozen: Finding[];
  unfrozen: Finding[];
  /** These stay frozen. */
  conflicts: Conflict[];
}

export const unfreeze = (choices: string[], options: UnfreezeOptions): Promise<number> =>
  withResult(options, async (): Promise<Unfrozen | undefined> => {
    const { all = false, yes = false } = options;
    if (all && choices.length > 0)
      throw new UsageError("--all cannot be combined with names or IDs", { remedy: "omit one of them" });
    await warnOfUnfinishedRestore();
    const template = await findRestoreTemplate();
    if (!template) throw noRestoreTemplate();
    const frozen = await listFrozen(template, choices);
    console.log(frozen.length > 0 ? textOfFindings(frozen, { all: true }) : "Nothing is frozen.");
    if (frozen.length === 0 || (!all && choices.length === 0)) return { frozen, unfrozen: [], conflicts: [] };

    const conflicts = await conflictsWithLibvirt(frozen);
    if (!yes) {
      requireTerminal("pass --yes");
      if (!(await confirm("Unfreeze them?"))) return undefined;
    }
    const except = conflicts.map(({ id }) => id);
    const log = await withCloudLock("unfreeze", () =>
      withProgress("Unfreezing", () => runRequest(template, { action: "unfreeze", choices, except })),
    );
    const unfrozen = entriesIn<Finding>(log);
    console.log(`Unfrozen: ${unfrozen.reduce((sum, { count }) => sum + count, 0)}.`);
    return { frozen, unfrozen, conflicts };
  });

async function listFrozen(template: CronJob, choices: string[]): Promise<Finding[]> {
  const log = await withProgress("Listing what is frozen", () =>
    runRequest(template, { action: "list-frozen", choices }),
  );
  const frozen = entriesIn<Finding>(log);
  if (frozen.length > 0 || choices.length === 0) return frozen;
  throw new UserError(`nothing that is frozen belongs to ${choices.join(", ")}`, {
    remedy: "list it with `genestack unfreeze`",
  });
}

async function conflictsWithLibvirt(frozen: Finding[]): Promise<Conflict[]> {
  if (!frozen.some(({ kind }) => kind === "instance" || kind === "volume")) return [];
  const { conflicts, notCompared } = await withProgress("Comparing with libvirt", findOrphans);
  for (const reason of notCompared) console.error(`warning: not compared with libvirt: ${reason}`);
  if (conflicts.length > 0) console.log(`${textOfConflicts(conflicts)}\nThese stay frozen.`);
  return conflicts;
}
