import { existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { KubeObject } from "../../components/chart/object";
import { UserError } from "../../lib/error";
import { backendUrl } from "../../lib/file-backend";
import { attempt, run, type RunResult } from "../../lib/run";
import { overlaid } from "../../settings/overlay";
import { dryRun } from "../dry-run";
import type { Stack } from "../dry-run/stack";
import { isChange, type Outcome, type Step } from "../dry-run/steps";
import { isEncrypted, readableConfig } from "../images/stack";
import { type Difference, differenceOf, type StackObject } from "./changes";

/** What `pulumi up` would change, by the state that Pulumi has of the cloud. */
export const differenceFromCloud = async (
  stack: Stack,
  policyPacks: string[],
  state: Promise<RunResult>,
): Promise<Difference> =>
  differenceIn(stepsOf(stack.name, await dryRun(stack, { flags: flagsOf(policyPacks), state })));

export const differenceIn = (steps: Step[]): Difference =>
  differenceOf(objectsIn(steps, "oldState"), objectsIn(steps, "newState"));

/** What differs between two commits, where each makes the cloud from nothing. */
export async function differenceFromCommit(
  folder: string,
  stack: string,
  commit: string,
  policyPacks: string[],
): Promise<Difference> {
  const tree = mkdtempSync(join(tmpdir(), "genestack-plan-"));
  try {
    await run("git", ["worktree", "add", "--detach", "--force", tree, commit], { cwd: folder });
    for (const made of ["node_modules", join("charts", "vendor")])
      if (existsSync(join(folder, made)) && !existsSync(join(tree, made)))
        symlinkSync(join(folder, made), join(tree, made));
    const [before, after] = await Promise.all([
      fromNothing(tree, stack),
      fromNothing(folder, stack, { policyPacks }),
    ]);
    return { ...differenceOf(before, after), encrypted: encryptedChanges(tree, folder, stack) };
  } finally {
    await attempt("git", ["worktree", "remove", "--force", tree], { cwd: folder });
    rmSync(tree, { recursive: true, force: true });
  }
}

/** Keys of the settings that differ between two checkouts, and that one of them has encrypted. */
export function encryptedChanges(before: string, after: string, stack: string): string[] {
  const read = (folder: string) => overlaid({}, join(folder, `Pulumi.${stack}.yaml`));
  const [old, now] = [read(before), read(after)];
  return Object.keys({ ...old, ...now }).filter(
    (key) => old[key] !== now[key] && [old[key], now[key]].some((text = "") => isEncrypted(text)),
  );
}

interface FromNothing {
  /** Of services, over those of the stack file. */
  releases?: Record<string, string>;
  policyPacks?: string[];
  /** Default: the stack's. */
  file?: string;
}

/** The objects of a stack, without state, cluster or passphrase. */
export const fromNothing = async (
  folder: string,
  stack: string,
  options?: FromNothing,
): Promise<StackObject[]> =>
  objectsIn(stepsOf(stack, await outcomeFromNothing(folder, stack, options)), "newState");

export async function outcomeFromNothing(
  folder: string,
  stack: string,
  options: FromNothing = {},
): Promise<Outcome> {
  const name = `Pulumi.${stack}.yaml`;
  const { releases = {}, policyPacks = [], file = join(folder, name) } = options;
  // A new stack writes into its file.
  const copy = mkdtempSync(join(tmpdir(), "genestack-stack-"));
  const env = {
    PULUMI_BACKEND_URL: backendUrl(copy),
    PULUMI_CONFIG_PASSPHRASE: "plan",
    PULUMI_CONFIG_PASSPHRASE_FILE: "",
    // No cluster: what is in one is none of the commits' business.
    KUBECONFIG: join(copy, "none"),
  };
  try {
    for (const entry of readdirSync(folder))
      if (entry !== name && !entry.startsWith(".")) symlinkSync(join(folder, entry), join(copy, entry));
    writeFileSync(join(copy, name), readableCopy(file, releases));
    await run("pulumi", ["stack", "init", stack, "--no-select", "--non-interactive"], { cwd: copy, env });
    return await dryRun({ folder: copy, name: stack, env }, { flags: flagsOf(policyPacks) });
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** A stack file without what takes the stack's key to read. */
function readableCopy(file: string, releases: Record<string, string>): string {
  const config = readableConfig(overlaid({}, file));
  for (const [service, release] of Object.entries(releases)) {
    const key = `genestack:${service}`;
    config[key] = JSON.stringify({ ...JSON.parse(config[key] ?? "{}"), release });
  }
  const values = Object.entries(config).map(([key, text]) => [
    key,
    /^[[{]/.test(text) ? JSON.parse(text) : text,
  ]);
  return JSON.stringify({ config: Object.fromEntries(values) });
}

const flagsOf = (policyPacks: string[]): string[] =>
  policyPacks.map((pack) => `--policy-pack=${resolve(pack)}`);

function stepsOf(stack: string, { steps, failure }: Outcome): Step[] {
  if (failure === undefined) return steps;
  throw new UserError(`the preview of stack "${stack}" failed`, {
    why: failure,
    remedy: "resolve the cause and run the command again; nothing was changed",
  });
}

const objectsIn = (steps: Step[], state: "oldState" | "newState"): StackObject[] =>
  steps.flatMap((step) => {
    const { type = "", inputs, retainOnDelete } = step[state] ?? {};
    // What sets fields of others' objects is no object.
    if (!type.startsWith("kubernetes:") || type.endsWith("Patch") || !inputs || !("kind" in inputs))
      return [];
    const isUpdated = isChange(step) && step.oldState !== undefined && step.newState !== undefined;
    return { object: inputs as KubeObject, retained: retainOnDelete, isUpdated };
  });
