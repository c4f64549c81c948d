import { UserError } from "../../lib/error";
import { dryRun, type DryRunOptions, exportState } from "../dry-run";
import type { Stack } from "../dry-run/stack";
import { isChange, type Outcome, type Step } from "../dry-run/steps";
import { restoreSetting, withDraft, withSetting } from "./stack-file";

export interface Drafts {
  /** The stack file to deploy. */
  planned: string;
  /** A stack file whose preview should be empty. Undefined where changes are expected anyway. */
  baseline?: string;
}

const listedChanges = 20;

/**
 * Previews drafts of the stack file. Fails if the update would, or if it would apply changes that the command did not cause.
 *
 * @returns the steps of the planned update
 */
export async function checkPreviews(
  stack: Stack,
  { planned, baseline }: Drafts,
  options: Pick<DryRunOptions, "flags" | "validates" | "signal">,
): Promise<Step[]> {
  const state = exportState(stack);
  const preview = (text: string, validates = false): Promise<Outcome> =>
    withDraft(text, (configFile) => dryRun(stack, { ...options, configFile, validates, state }));
  const ofBaseline = baseline === undefined ? undefined : preview(baseline);
  // A request to restore cannot fail a preview, and each preview prolongs the outage.
  const onlyRestores = baseline !== undefined && withoutRestore(planned) === withoutRestore(baseline);
  const isCovered = onlyRestores && (await ofBaseline!).failure === undefined;
  const [update, pending] = await Promise.all([
    isCovered ? ofBaseline! : preview(planned, options.validates),
    ofBaseline,
  ]);
  if (update.failure !== undefined)
    throw new UserError("the preview failed", {
      why: update.failure,
      remedy: "resolve the cause and run the command again; nothing was changed",
    });
  if (pending) refuseChanges(pending);
  return update.steps;
}

function refuseChanges({ steps, failure }: Outcome): void {
  // For example a release that was lowered by hand, which the checks accept only together with a restore.
  if (failure !== undefined)
    return console.error(
      "warning: the current settings fail their preview, so other pending changes were not checked.",
    );
  const changes = steps.filter(isChange).map(({ op, urn }) => {
    const [, , type = "", name] = urn.split("::");
    return `${op} ${type.split(":").at(-1)} ${name}`;
  });
  if (changes.length === 0) return;
  const more = changes.length > listedChanges ? [`and ${changes.length - listedChanges} more`] : [];
  throw new UserError("the update would also apply changes that this command did not cause", {
    why: ["", ...changes.slice(0, listedChanges), ...more].join("\n    "),
    remedy:
      "deploy or revert them first (`genestack plan` explains them), or pass --allow-changes; nothing was changed",
  });
}

const withoutRestore = (file: string): string => withSetting(file, restoreSetting, undefined);
