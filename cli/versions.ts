import type { JsonOption, StackOption } from "./command";
import { settingsOf } from "./images/stack";
import { printJson, withProgress } from "./output";
import { chooseStack } from "./stack";
import { componentsOf, reportOf } from "./versions/components";
import { packageOf } from "./versions/packages";
import { readPods } from "./versions/pods";
import { warnOfUnfinishedRestore } from "./warnings";

export async function versions(options: StackOption & JsonOption & { packages?: boolean }): Promise<number> {
  const settings = await settingsOf(await chooseStack(options.stack));
  await warnOfUnfinishedRestore();
  const found = await withProgress("Reading the pods", async () =>
    Promise.all(
      componentsOf(settings, await readPods(settings)).map(async (component) => ({
        ...component,
        package: options.packages ? await packageOf(component) : undefined,
      })),
    ),
  );
  if (options.json) printJson(found);
  else console.log(reportOf(found));
  return found.some(({ drift }) => drift.length > 0) ? 1 : 0;
}
