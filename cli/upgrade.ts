import { newestRelease } from "../releases/maintenance";
import type { UpgradeStep } from "../releases/upgrades";
import type { ServiceName, Settings } from "../settings/schema";
import { readTextFile } from "../settings/text-file";
import { UsageError } from "./command";
import { paint, printJson, withProgress, withResult } from "./output";
import { differenceOf } from "./plan/changes";
import { type Consequences, consequencesOf } from "./plan/consequences";
import { fromNothing } from "./plan/preview";
import { textOf } from "./plan/text";
import { chooseStack, shortName, stackFile, stackFolder } from "./stack";
import { type ApplyOptions, applyUpgrade } from "./upgrade/apply";
import { stepsTo, upgradedText } from "./upgrade/path";
import { readDraft } from "./upgrade/stack-file";

export async function upgrade(
  target: string,
  options: ApplyOptions & { plans: boolean; apply?: boolean },
): Promise<number> {
  if (!/^20\d\d\.[12]$/.test(target) || target > newestRelease)
    throw new UsageError(`unknown release "${target}"`, {
      remedy: `name one such as 2025.1, up to ${newestRelease}`,
    });
  if (options.apply) return withResult(options, () => applyUpgrade(target, options));
  const stack = shortName(await chooseStack(options.stack));
  const settings = await readDraft(stack, readTextFile(stackFile(stack)).text);
  const steps = stepsTo(settings, target);
  const plans = options.plans ? plansOf(stackFolder(), stack, steps) : undefined;
  const planned: (UpgradeStep & { plan?: Consequences })[] = [];
  for (const [index, step] of steps.entries()) {
    const title = `Step ${index + 1} of ${steps.length}`;
    const plan = plans && (await withProgress(`${title}: previewing`, () => plans.next())).value;
    planned.push({ ...step, plan });
    if (options.json) continue;
    console.log(paint("bold", `${title}, in Pulumi.${stack}.yaml, then pulumi up:`));
    for (const service of step.services) console.log(settingLine(settings, service, step.release));
    console.log(plan ? `\n${textOf(stack, plan)}\n` : "");
  }
  if (options.json) printJson(planned);
  else if (steps.length === 0) console.log(upgradedText(settings, target));
  return 0;
}

function settingLine(settings: Settings, service: ServiceName, release: string): string {
  const { image } = settings[service];
  const note = image ? `  # also replace ${image} with an image of that release` : "";
  return `  genestack:${service}: { release: "${release}" }${note}`;
}

/** The plan of each step, after those before it. */
async function* plansOf(
  folder: string,
  stack: string,
  steps: UpgradeStep[],
): AsyncGenerator<Consequences, undefined> {
  const releases: Record<string, string> = {};
  let before = await fromNothing(folder, stack);
  for (const { services, release } of steps) {
    for (const service of services) releases[service] = release;
    const after = await fromNothing(folder, stack, { releases });
    yield consequencesOf(differenceOf(before, after));
    before = after;
  }
}
