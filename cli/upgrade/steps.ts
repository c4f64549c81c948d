import { UserError } from "../../lib/error";
import { inheritedRelease, releaseOf } from "../../releases/selection";
import { tablesOf } from "../../releases/tables";
import type { UpgradeStep } from "../../releases/upgrades";
import type { Settings } from "../../settings/schema";
import { withSetting } from "../update/stack-file";
import { stepsTo } from "./path";
import { readDraft, withRelease } from "./stack-file";

export interface Step extends UpgradeStep {
  /** The stack file after the step. */
  file: string;
  settings: Settings;
  /** Whether a database schema changes. The update then takes its own backup. */
  migrates: boolean;
}

export interface Upgrade {
  steps: Step[];
  /** The settings after the last step. */
  settings: Settings;
  /** The last stack file, with `genestack:release` in place of the services' own releases. Undefined if there is nothing to do. */
  finalFile?: string;
}

/** Drafts and validates the stack file of every step, so that no setting can stop the upgrade halfway. */
export async function draftUpgrade(stack: string, file: string, release: string): Promise<Upgrade> {
  const steps: Step[] = [];
  let last = { file, settings: await readDraft(stack, file) };
  for (const step of stepsTo(last.settings, release)) {
    steps.push(await draftStep(stack, last, step));
    last = steps.at(-1)!;
  }
  return { steps, settings: last.settings, finalFile: withCloudRelease(last, release) };
}

type Draft = Pick<Step, "file" | "settings">;

async function draftStep(stack: string, before: Draft, step: UpgradeStep): Promise<Step> {
  const { services, release } = step;
  const pinned = services.find((service) => before.settings[service].image !== undefined);
  if (pinned)
    throw new UserError(`genestack:${pinned}.image would keep ${pinned} on its current release`, {
      remedy: "remove it, or upgrade step by step: without --apply, the command lists the steps",
    });
  const file = services.reduce((text, service) => withRelease(text, service, release), before.file);
  const settings = await readDraft(stack, file);
  const wrong = settings.services.find(
    (service) =>
      releaseOf(settings, service) !==
      (services.includes(service) ? release : releaseOf(before.settings, service)),
  );
  if (wrong)
    throw new UserError(`the release of ${wrong} cannot be set separately in the stack file`, {
      why: "it comes from a YAML alias or from the overlay",
      remedy: `write genestack:${wrong} without an alias, and remove its release from the overlay`,
    });
  const migrates = services.some(
    (service) => tablesOf(service, release) !== tablesOf(service, releaseOf(before.settings, service)),
  );
  return { ...step, file, settings, migrates };
}

function withCloudRelease({ file, settings }: Draft, release: string): string | undefined {
  if (!settings.services.some((service) => settings[service].release === release)) return undefined;
  return settings.services.reduce(
    (text, service) => {
      const own = releaseOf(settings, service);
      const isInherited = own === inheritedRelease(settings, service, release);
      return withRelease(text, service, isInherited ? undefined : own);
    },
    withSetting(file, "genestack:release", release),
  );
}
