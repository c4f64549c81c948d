import { withCloudLock } from "../cloud-lock";
import { UsageError } from "../command";
import { withResult } from "../output";
import { type Finding, printReview } from "../restore/findings";
import { refuseLostNodes } from "../restore/lost-nodes";
import { reconcile } from "../restore/reconcile";
import { findRestoreTemplate } from "../restore/template";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import type { UpdateOptions } from "../update/options";
import { requireTerminal } from "../update/prompt";
import { findTarget, type Target } from "../update/target";
import { warnOfUnfinishedRestore } from "../warnings";
import { cancelPendingJobs, deleteJobs, suspendJobs } from "./migrations";
import { prepareRollback } from "./prepare";

interface RolledBack {
  stack: string;
  update: number;
  /** Null if the data was kept. */
  backup: string | null;
  /** Only if data was restored. */
  findings?: Finding[];
}

export const runRollback = (number: string, options: UpdateOptions): Promise<number> =>
  withResult(options, () => rollBack(number, options));

async function rollBack(number: string, options: UpdateOptions): Promise<RolledBack | undefined> {
  if (!/^[1-9]\d*$/.test(number))
    throw new UsageError(`"${number}" is not the number of an update`, {
      remedy: "genestack history",
    });
  const target = await findTarget(await chooseStack(options.stack));
  await warnOfUnfinishedRestore();
  return withCloudLock(`rollback ${number}`, () => rollBackTarget(target, Number(number), options));
}

async function rollBackTarget(
  target: Target,
  update: number,
  options: UpdateOptions,
): Promise<RolledBack | undefined> {
  const { yes = false, allowChanges } = options;
  const { text, edit, baseline, newerJobs, backup } = await prepareRollback(target, update);
  if (backup) await refuseLostNodes();
  console.log(text);
  if (backup && !yes) await printReview(await findRestoreTemplate(), { point: backup });
  if (!yes) requireTerminal("pass --yes");
  const change = {
    verb: "Roll back",
    edit,
    showsPlan: true,
    baseline: allowChanges ? undefined : baseline,
    prepare: async () => {
      await cancelPendingJobs(newerJobs);
      return suspendJobs(newerJobs);
    },
  };
  if (!(await applyChange(target, change, options))) return undefined;
  await deleteJobs(newerJobs);
  const findings = backup ? await reconcile() : undefined;
  return { stack: target.stack, update, backup: backup ?? null, findings };
}
