import { isDeepStrictEqual } from "node:util";
import { UserError } from "../../lib/error";
import type { RunOptions, RunResult } from "../../lib/run";
import { errorsIn, previewEnvironment } from "../plan/preview";
import { restoreSetting, withDraft, withSetting } from "./stack-file";

/** Runs a Pulumi command on the target's stack. */
export type Pulumi = (args: string[], options?: RunOptions) => Promise<RunResult>;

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
 * @returns the JSON of the planned update's preview
 */
export async function checkPreviews(
  pulumi: Pulumi,
  { planned, baseline }: Drafts,
  flags: string[],
): Promise<string> {
  const preview = (text: string): Promise<RunResult> =>
    withDraft(text, (path) =>
      pulumi(["preview", "--json", `--config-file=${path}`, ...flags], { env: previewEnvironment }),
    );
  const ofBaseline = baseline === undefined ? undefined : preview(baseline);
  // A request to restore cannot fail a preview, and each preview prolongs the outage.
  const onlyRestores = baseline !== undefined && withoutRestore(planned) === withoutRestore(baseline);
  const ofPlanned = onlyRestores && (await ofBaseline)?.code === 0 ? ofBaseline! : preview(planned);
  const [update, pending] = await Promise.all([ofPlanned, ofBaseline]);
  if (update.code !== 0)
    throw new UserError("the preview failed", {
      why: errorsIn(update.stdout) || update.stderr.trim(),
      remedy: "resolve the cause and run the command again; nothing was changed",
    });
  if (pending) refuseChanges(pending);
  return update.stdout;
}

function refuseChanges(pending: RunResult): void {
  // For example a release that was lowered by hand, which the preflight accepts only together with a restore.
  if (pending.code !== 0)
    return console.error(
      "warning: the current settings fail their preview, so other pending changes were not checked.",
    );
  const changes = changesIn(pending.stdout);
  if (changes.length === 0) return;
  const more = changes.length > listedChanges ? [`and ${changes.length - listedChanges} more`] : [];
  throw new UserError("the update would also apply changes that this command did not cause", {
    why: ["", ...changes.slice(0, listedChanges), ...more].join("\n    "),
    remedy:
      "deploy or revert them first (`genestack plan` explains them), or pass --allow-changes; nothing was changed",
  });
}

const withoutRestore = (file: string): string => withSetting(file, restoreSetting, undefined);

/** A step in `pulumi preview --json`. */
interface Step {
  op: string;
  urn: string;
  oldState?: { inputs?: object };
  newState?: { inputs?: object };
  /** By property path. */
  detailedDiff?: Record<string, unknown> | null;
}

/** Its update changes no object. One is pending after a command that forced patches (apply.ts). */
const isProvider = (urn: string): boolean => urn.includes("::pulumi:providers:");

/**
 * Labels and annotations do not raise an object's generation, by which the Kubernetes provider detects a stale cache. It can
 * therefore record the object from before such an update, and plan that update again.
 */
function repeatsMetadata({ oldState, newState, detailedDiff }: Step): boolean {
  const paths = Object.keys(detailedDiff ?? {});
  return (
    paths.length > 0 &&
    paths.every((path) => /^metadata\.(labels|annotations)\b/.test(path)) &&
    isDeepStrictEqual(oldState?.inputs, newState?.inputs)
  );
}

function changesIn(json: string): string[] {
  const { steps = [] } = JSON.parse(json) as { steps?: Step[] };
  return steps
    .filter(({ op }) => ["create", "update", "replace", "delete"].includes(op))
    .filter((step) => !(step.op === "update" && (isProvider(step.urn) || repeatsMetadata(step))))
    .map(({ op, urn }) => {
      const [, , type = "", name] = urn.split("::");
      return `${op} ${type.split(":").at(-1)} ${name}`;
    });
}
