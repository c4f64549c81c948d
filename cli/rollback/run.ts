import { parse, UsageError } from "../command";
import { reconcile } from "../restore/reconcile";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import { updateOptions } from "../update/options";
import { requireTerminal } from "../update/prompt";
import { findTarget } from "../update/target";
import { deleteJobs, suspendJobs } from "./migrations";
import { prepareRollback } from "./prepare";

export async function runRollback(args: string[]): Promise<number> {
  const { values, positionals } = parse(args, updateOptions);
  const [number = "", ...others] = positionals;
  if (!/^[1-9]\d*$/.test(number) || others.length > 0)
    throw new UsageError(`"${positionals.join(" ")}" is not the number of an update`, {
      remedy: "genestack history",
    });
  const target = await findTarget(await chooseStack(values.stack));
  const { text, edit, baseline, newerJobs, restoresData } = await prepareRollback(target, Number(number));
  console.log(text);
  if (!values.yes) requireTerminal("pass --yes");
  const change = {
    verb: "Roll back",
    edit,
    baseline: values["allow-changes"] ? undefined : baseline,
    prepare: () => suspendJobs(newerJobs),
  };
  if (!(await applyChange(target, change, values.yes))) return 1;
  await deleteJobs(newerJobs);
  if (restoresData) await reconcile();
  return 0;
}
