import { unfinishedRestore } from "../components/checks/backups";
import { recentBackup } from "../components/checks/health/backups";
import { exitCodes, type JsonOption, type StackOption } from "./command";
import { printJson, withProgress } from "./output";
import { consequencesOf } from "./plan/consequences";
import { readDrift } from "./plan/drift";
import { differenceFromCloud, differenceFromCommit } from "./plan/preview";
import { foldedObjects, textOf } from "./plan/text";
import { chooseStack, shortName, stackFolder } from "./stack";
import { warnOf } from "./warnings";

interface PlanOptions extends StackOption, JsonOption {
  against?: string;
  policyPack?: string[];
  exitCode?: boolean;
  markdown?: boolean;
}

export async function plan(options: PlanOptions): Promise<number> {
  const { against, policyPack = [] } = options;
  const stack = await chooseStack(options.stack);
  if (against === undefined) await warnOf(unfinishedRestore, recentBackup);
  const [difference, drift] = await withProgress("Previewing", () =>
    against === undefined
      ? Promise.all([differenceFromCloud(stackFolder(), stack, policyPack), readDrift(stack)])
      : Promise.all([differenceFromCommit(stackFolder(), shortName(stack), against, policyPack), []]),
  );
  const found = { ...consequencesOf(difference), drift };
  if (options.json) printJson(found);
  else if (options.markdown) console.log(textOf(stack, found, true) + foldedObjects(difference.changes));
  else console.log(textOf(stack, found));
  const hasChanges = [found.objects, found.encrypted, drift].some((list) => list.length > 0);
  return options.exitCode && hasChanges ? exitCodes.changes.code : 0;
}
