import { UsageError } from "../command";
import { reconcile } from "../restore/reconcile";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import type { UpdateOptions } from "../update/options";
import { requireTerminal } from "../update/prompt";
import { findTarget } from "../update/target";
import { deleteJobs, suspendJobs } from "./migrations";
import { prepareRollback } from "./prepare";

export async function runRollback(number: string, options: UpdateOptions): Promise<number> {
  const { yes = false, allowChanges } = options;
  if (!/^[1-9]\d*$/.test(number))
    throw new UsageError(`"${number}" is not the number of an update`, {
      remedy: "genestack history",
    });
  const target = await findTarget(await chooseStack(options.stack));
  const { text, edit, baseline, newerJobs, restoresData } = await prepareRollback(target, Number(number));
  console.log(text);
  if (!yes) requireTerminal("pass --yes");
  const change = {
    verb: "Roll back",
    edit,
    baseline: allowChanges ? undefined : baseline,
    prepare: () => suspendJobs(newerJobs),
  };
  if (!(await applyChange(target, change, yes))) return 1;
  await deleteJobs(newerJobs);
  if (restoresData) await reconcile();
  return 0;
}
