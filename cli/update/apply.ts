import { readFileSync, writeFileSync } from "node:fs";
import { UserError } from "../../lib/error";
import { refuseSwitchedContext } from "../../lib/kube/context";
import type { RunOptions, RunResult } from "../../lib/run";
import { parseStackFile } from "../../settings/yaml";
import { Interrupted } from "../command";
import { pulumiOn, type Stack } from "../dry-run/stack";
import { consequencesOf } from "../plan/consequences";
import { differenceIn } from "../plan/preview";
import { textOf } from "../plan/text";
import { refuseWithoutSettings, stackFolder } from "../stack";
import { deleteAbandonedWorkloads } from "./abandoned";
import { ignoreHangup, interruptible } from "./interrupt";
import type { UpdateOptions } from "./options";
import { passphraseEnvironment } from "./passphrase";
import { checkPreviews } from "./preview";
import { confirmChange } from "./prompt";
import { withSetting } from "./stack-file";
import type { Target } from "./target";

/** An edit of the stack file, and the update that deploys it. */
export interface Change {
  /** Starts the prompt: "Restore". */
  verb: string;
  edit: (file: string) => string;
  /** See `Drafts`. */
  baseline?: string;
  /** Whether the summary of `genestack plan` precedes the confirmation. */
  showsPlan?: boolean;
  /** Whether it has objects that the API server has never accepted. */
  isNew?: boolean;
  /** Runs after the confirmation, and may return how to undo it should the update never begin. */
  prepare?: () => Promise<(() => Promise<void>) | undefined>;
  /** The command that continues a failed update. Default: `pulumi up`. */
  retry?: string;
}

const moveSetting = "genestack:moveToCluster";

/** Previews, asks and runs `pulumi up`. Unless the update begins, everything stays as it was. Returns false if declined. */
export const applyChange = (target: Target, change: Change, { yes, json }: UpdateOptions): Promise<boolean> =>
  interruptible(async (signal) => {
    const { file, moves } = target;
    refuseWithoutSettings(target.stack, file);
    const stack = stackOf(target, await passphraseEnvironment(target, signal));
    const undo: (() => unknown)[] = [];
    try {
      const original = readFileSync(file, "utf8");
      undo.push(() => writeFileSync(file, original));
      if (!target.state) undo.push(await createStack(stack, original));
      const edited = change.edit(readFileSync(file, "utf8"));
      const planned = moves ? withSetting(edited, moveSetting, target.cluster) : edited;
      const flags = moves ? ["--refresh", "--run-program"] : [];

      signal.throwIfAborted();
      console.error("Previewing the update...");
      const drafts = { planned, baseline: change.baseline };
      const steps = await checkPreviews(stack, drafts, { flags, validates: change.isNew, signal }).finally(
        () => signal.throwIfAborted(),
      );
      if (change.showsPlan) console.log(textOf(target.stack, consequencesOf(differenceIn(steps))));
      if (!yes && !(await confirmChange(change.verb, target, signal))) return false;

      // Without this process, Pulumi would die of SIGPIPE, with its lock held and operations pending.
      ignoreHangup();
      const revert = await change.prepare?.();
      if (revert) undo.push(revert);
      await refuseSwitchedContext().finally(() => signal.throwIfAborted());
      writeFileSync(file, planned);
      const result = await pulumi(stack, ["up", "--yes", "--skip-preview", "--suppress-outputs", ...flags], {
        inherit: json ? "stderr" : true,
      });
      if (result.code === 0 || hasBegun(result)) undo.length = 0;
      const retry = change.retry ?? ["pulumi up --stack", target.stack, ...flags].join(" ");
      if (result.code !== 0) throw updateError(target, retry, result, signal.aborted);
      if (moves) writeFileSync(file, withSetting(readFileSync(file, "utf8"), moveSetting, undefined));
      await deleteAbandonedWorkloads(target);
      return true;
    } finally {
      for (const step of undo) await step();
    }
  });

function stackOf({ stack, state }: Target, passphrase: Record<string, string>): Stack {
  // Fields that a killed update applied belong to its field manager, and would conflict.
  const env = state?.hasPendingOperations
    ? { ...passphrase, PULUMI_K8S_ENABLE_PATCH_FORCE: "true" }
    : passphrase;
  return { folder: stackFolder(), name: stack, env };
}

const pulumi = (stack: Stack, args: string[], options?: RunOptions): Promise<RunResult> =>
  pulumiOn(stack, args, { ...options, finishes: true });

/** Returns how to remove the stack again. */
async function createStack(stack: Stack, stackFile: string): Promise<() => Promise<unknown>> {
  // Without the flag, a file or bucket backend replaces the stack file's KMS or Vault key with a passphrase.
  const { secretsprovider } = parseStackFile(stackFile);
  const flags = secretsprovider ? [`--secrets-provider=${secretsprovider}`] : [];
  const { code, stderr } = await pulumi(stack, ["stack", "init", "--no-select", ...flags]);
  if (code !== 0) throw new UserError("the stack cannot be created", { why: stderr.trim() });
  return () => pulumi(stack, ["stack", "rm", "--yes", "--preserve-config"]);
}

/** Pulumi names resources by type, such as pulumi:pulumi:Stack, only once it holds the lock and has started. */
const hasBegun = ({ stdout }: RunResult): boolean => /\w:\S+:[A-Z]\w+/.test(stdout);

function updateError({ stack }: Target, retry: string, result: RunResult, interrupted: boolean): UserError {
  const Failure = interrupted ? Interrupted : UserError;
  const what = interrupted ? "the update was interrupted" : "the update failed";
  if (!hasBegun(result))
    return new Failure(`${what} before it began; the stack file is unchanged`, {
      why: result.stderr.trim(),
      remedy: `run the command again. If a killed update still holds the lock, run \`pulumi cancel --stack ${stack}\` first`,
    });
  return new Failure(what, {
    why: "the stack file keeps the new settings, so the next update continues this one",
    remedy: retry,
  });
}
