import { existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { KubeObject } from "../../components/chart/object";
import { UserError } from "../../lib/error";
import { backendUrl } from "../../lib/file-backend";
import { attempt, run } from "../../lib/run";
import { overlaid } from "../../settings/overlay";
import { isEncrypted, readableConfig } from "../images/stack";
import { type Difference, differenceOf, type StackObject } from "./changes";

/** A state in `pulumi preview --json`. */
interface State {
  type: string;
  inputs?: object;
  retainOnDelete?: boolean;
}
interface Step {
  oldState?: State;
  newState?: State;
}

/** What `pulumi up` would change, by the state that Pulumi has of the cloud. */
export async function differenceFromCloud(
  folder: string,
  stack: string,
  policyPacks: string[],
): Promise<Difference> {
  return differenceIn(await preview(folder, stack, policyPacks));
}

/** The same from the output of `pulumi preview --json --show-sames`. */
export function differenceIn(json: string): Difference {
  const steps = stepsIn(json);
  return differenceOf(objectsIn(steps, "oldState"), objectsIn(steps, "newState"));
}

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

/**
 * The objects of a stack, by a preview without state, cluster or passphrase.
 *
 * @param options.releases of services, over those of the stack's file
 */
export async function fromNothing(
  folder: string,
  stack: string,
  { releases = {}, policyPacks = [] }: { releases?: Record<string, string>; policyPacks?: string[] } = {},
): Promise<StackObject[]> {
  // A new stack writes into its file.
  const copy = mkdtempSync(join(tmpdir(), "genestack-stack-"));
  const file = `Pulumi.${stack}.yaml`;
  const env = {
    PULUMI_BACKEND_URL: backendUrl(copy),
    PULUMI_CONFIG_PASSPHRASE: "plan",
    PULUMI_CONFIG_PASSPHRASE_FILE: "",
    // No cluster: what is in one is none of the commits' business.
    KUBECONFIG: join(copy, "none"),
  };
  try {
    for (const name of readdirSync(folder))
      if (name !== file && !name.startsWith(".")) symlinkSync(join(folder, name), join(copy, name));
    writeFileSync(join(copy, file), readableCopy(join(folder, file), releases));
    await run("pulumi", ["stack", "init", stack, "--no-select", "--non-interactive"], { cwd: copy, env });
    return objectsIn(stepsIn(await preview(copy, stack, policyPacks, env)), "newState");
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

/** A preview stores nothing, but Pulumi 3.277 would still serialize the whole state for each change. */
export const previewEnvironment = { PULUMI_SKIP_CHECKPOINTS: "true" };

const stepsIn = (json: string): Step[] => (JSON.parse(json) as { steps?: Step[] }).steps ?? [];

async function preview(
  folder: string,
  stack: string,
  policyPacks: string[],
  env: Record<string, string> = {},
): Promise<string> {
  const policies = policyPacks.map((pack) => `--policy-pack=${resolve(pack)}`);
  const args = ["preview", "--stack", stack, "--non-interactive", ...policies];
  const { code, stdout, stderr } = await attempt("pulumi", [...args, "--json", "--show-sames"], {
    cwd: folder,
    env: { ...env, ...previewEnvironment },
  });
  if (code === 0) return stdout;
  // Pulumi leaves violations of policies out of its JSON.
  const text = policies.length > 0 ? (await attempt("pulumi", args, { cwd: folder, env })).stdout : "";
  const violations = /^Policies:\n[^]*\[mandatory\][^]*?(?=^\S)/m.exec(text)?.[0];
  throw new UserError(`pulumi preview --stack ${stack} failed`, {
    why: violations ?? (errorsIn(stdout) || stderr.trim()),
    remedy: "resolve the cause and run the command again; nothing was changed",
  });
}

/** What the program said, without Pulumi's lines around it. */
export function errorsIn(json: string): string {
  try {
    const { diagnostics = [] } = JSON.parse(json) as {
      diagnostics?: { severity: string; message: string }[];
    };
    return diagnostics
      .flatMap(({ severity, message }) => (severity === "error" ? message.trim() : []))
      .join("\n");
  } catch {
    return "";
  }
}

const objectsIn = (steps: Step[], state: "oldState" | "newState"): StackObject[] =>
  steps.flatMap((step) => {
    const { type = "", inputs, retainOnDelete } = step[state] ?? {};
    // What sets fields of others' objects is no object.
    if (!type.startsWith("kubernetes:") || type.endsWith("Patch") || !inputs || !("kind" in inputs))
      return [];
    return { object: inputs as KubeObject, retained: retainOnDelete };
  });
