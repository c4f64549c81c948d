import { newestRelease } from "../releases/maintenance";
import { type UpgradeStep, upgradeSteps } from "../releases/upgrades";
import { type Command, parse, stackHelp, UsageError } from "./command";

/** Loaded when it is called, for the sake of the others' start. */
export const upgrade: Command = {
  summary: "list the steps to a newer release of OpenStack, each with what it means",
  help: `usage: genestack upgrade RELEASE [--stack NAME] [--no-plans]
  The changes of the stack's file that bring all services to a release, in their order. Changes nothing, and needs no cluster.
  --stack NAME  ${stackHelp}
  --no-plans    the steps alone, without a preview for each`,
  run: async (args) => {
    const { settingsOf } = await import("./images/stack");
    const { chooseStack, shortName, stackFolder, stackOption } = await import("./stack");
    const { releaseOf } = await import("../settings/images");
    const { values, positionals } = parse(args, { ...stackOption, "no-plans": { type: "boolean" } });
    const target = positionals.join(" ");
    if (!/^20\d\d\.[12]$/.test(target) || target > newestRelease)
      throw new UsageError(`"${target}" is no known release`, {
        remedy: `one such as 2025.1, up to ${newestRelease}`,
      });
    const stack = shortName(await chooseStack(values.stack));
    const settings = await settingsOf(stack);
    const today = Object.fromEntries(
      settings.services.map((service) => [service, releaseOf(settings, service)]),
    );
    const steps = upgradeSteps(today, target);
    if (steps.length === 0) console.log(`All services have ${target} or a newer release.`);
    const plans = values["no-plans"] ? undefined : plansOf(stackFolder(), stack, steps);
    for (const [index, { services, release }] of steps.entries()) {
      console.log(`Step ${index + 1} of ${steps.length}, in Pulumi.${stack}.yaml, then pulumi up:`);
      for (const service of services) {
        const image = settings[service].image
          ? `  # and an image of that release for ${settings[service].image}`
          : "";
        console.log(`  genestack:${service}: { release: "${release}" }${image}`);
      }
      console.log(plans ? `\n${(await plans.next()).value}\n` : "");
    }
    return 0;
  },
};

/** What each step means after those before it. */
async function* plansOf(folder: string, stack: string, steps: UpgradeStep[]): AsyncGenerator<string> {
  const { fromNothing } = await import("./plan/preview");
  const { differenceOf } = await import("./plan/changes");
  const { consequencesOf } = await import("./plan/consequences");
  const { textOf } = await import("./plan/text");
  const releases: Record<string, string> = {};
  let before = await fromNothing(folder, stack);
  for (const { services, release } of steps) {
    for (const service of services) releases[service] = release;
    const after = await fromNothing(folder, stack, { releases });
    yield textOf(stack, consequencesOf(differenceOf(before, after)));
    before = after;
  }
}
