import { unfinishedRestore } from "../components/checks/backups";
import { recentBackup } from "../components/checks/health/backups";
import { connectReader } from "../lib/kube/reader";
import { exitCodes, type JsonOption, type StackOption } from "./command";
import { exportState } from "./dry-run";
import type { Stack } from "./dry-run/stack";
import { printJson, withProgress } from "./output";
import type { Difference } from "./plan/changes";
import { consequencesOf } from "./plan/consequences";
import { type Drift, readDrift } from "./plan/drift";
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

async function compareWithCloud(stack: Stack, policyPacks: string[]): Promise<[Difference, Drift[]]> {
  const state = exportState(stack);
  const kubectl = connectReader();
  const [difference, drift] = await Promise.all([
    differenceFromCloud(stack, policyPacks, state),
    readDrift(state, kubectl),
    warnOf([unfinishedRestore, recentBackup], kubectl),
  ]);
  return [difference, drift];
}

export async function plan(options: PlanOptions): Promise<number> {
  const { against, policyPack = [] } = options;
  const stack = await chooseStack(options.stack);
  const [difference, drift] = await withProgress("Previewing", () =>
    against === undefined
      ? compareWithCloud({ folder: stackFolder(), name: stack }, policyPack)
      : Promise.all([differenceFromCommit(stackFolder(), shortName(stack), against, policyPack), []]),
  );
  const found = { ...consequencesOf(difference), drift };
  if (options.json) printJson(found);
  else if (options.markdown) console.log(textOf(stack, found, true) + foldedObjects(difference.changes));
  else console.log(textOf(stack, found));
  const hasChanges = [found.objects, found.encrypted, drift].some((list) => list.length > 0);
  return options.exitCode && hasChanges ? exitCodes.changes.code : 0;
}
