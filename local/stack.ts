import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { UserError } from "../lib/error";
import { project, state } from "../lib/paths";
import { processId } from "../lib/process-id";
import { attempt, interruptChildren, run } from "../lib/run";
import { overlaid, overlayOf } from "../settings/overlay";
import type { Settings } from "../settings/schema";
import { errorsIn, summaryIn } from "./diagnostics";
import { watchImagePulls } from "./image-pulls";

const salts = join(state, "salts");

/** One Pulumi stack of the local state backend. */
export interface Stack {
  name: string;
  /** Environment of every pulumi command (local/environment.ts). */
  env: Record<string, string>;
  /** A file with its settings. Default: its stack file. */
  file?: string;
}

const configFlags = ({ file }: Stack): string[] => (file === undefined ? [] : [`--config-file=${file}`]);

const stackFile = (stack: Stack) => join(project, `Pulumi.${stack.name}.yaml`);
const pulumi = (stack: Stack, args: string[], input?: string) =>
  run("pulumi", [...args, "--stack", stack.name, "--non-interactive"], {
    cwd: project,
    env: stack.env,
    input,
  });

/** Creates the stack where it does not exist, and mends what a killed run has left: a lock, pending operations. */
export async function prepareStack(stack: Stack): Promise<void> {
  if (!existsSync(stackFile(stack)))
    throw new UserError(`stack "${stack.name}" has no stack file`, {
      remedy: `STACK=aio or STACK=base, or write Pulumi.${stack.name}.yaml`,
    });
  await hideSalts();
  restoreSalt(stack);
  const found = await attempt("pulumi", ["stack", "ls", "--json"], { cwd: project, env: stack.env });
  if (found.code !== 0) throw new UserError("pulumi stack ls failed", { why: found.stderr.trim() });
  if (!(JSON.parse(found.stdout) as { name: string }[]).some(({ name }) => name === stack.name)) {
    const salt = saltLine(readFileSync(stackFile(stack), "utf8"));
    // The states of the local cluster and of another one share the passphrase, and so the salt.
    if (salt && !readFileSync(salts, "utf8").includes(salt))
      throw new UserError(`Pulumi.${stack.name}.yaml belongs to another state`, {
        why: "its encryption salt is for a different passphrase than this checkout's",
        remedy: "remove its `encryptionsalt` line, or run pulumi with the state that it belongs to",
      });
    await run("pulumi", ["stack", "init", stack.name, "--non-interactive", "--no-select"], {
      cwd: project,
      env: stack.env,
    });
  } else await recover(stack);
  saveSalt(stack);
  await refreshIndex(`Pulumi.${stack.name}.yaml`);
}

/**
 * Pulumi keeps the salt of the passphrase in the stack file. That of the local cluster is of no use to anybody
 * else, so git is told not to see it: the tree stays clean.
 */
async function hideSalts(): Promise<void> {
  if (!existsSync(salts)) writeFileSync(salts, "");
  if (existsSync(join(project, ".git")))
    await attempt("git", ["config", "filter.genestack-salt.clean", `grep -svxFf '${salts}' || test $? = 1`], {
      cwd: project,
    });
}

/**
 * Git takes a file of another size for a changed one without asking the filter. Where the filter leaves nothing that
 * is not in the index, adding the file tells git its new size and stages nothing.
 */
async function refreshIndex(file: string): Promise<void> {
  const git = async (...args: string[]) => (await attempt("git", args, { cwd: project })).stdout.trim();
  const staged = (await git("ls-files", "--stage", file)).split(" ")[1];
  if (staged && staged === (await git("hash-object", "--path", file, file))) await git("add", file);
}

const saltLine = (text: string) => /^encryptionsalt: .*$/m.exec(text)?.[0];

function saveSalt(stack: Stack): void {
  const line = saltLine(readFileSync(stackFile(stack), "utf8"));
  const known = readFileSync(salts, "utf8");
  if (line && !known.includes(line)) writeFileSync(salts, `${known}${line}\n`);
  if (line) writeFileSync(join(state, `salt-${stack.name}`), line);
}

/** A stack file that was checked out anew has lost its salt, without which the state's secrets cannot be read. */
function restoreSalt(stack: Stack): void {
  const saved = join(state, `salt-${stack.name}`);
  const text = readFileSync(stackFile(stack), "utf8");
  if (existsSync(saved) && !saltLine(text))
    writeFileSync(stackFile(stack), `${text.trimEnd()}\n${readFileSync(saved, "utf8")}\n`);
}

/** Takes the salts of the local cluster out of the stack files, whose state is about to go. */
export async function forgetSalts(): Promise<void> {
  await attempt("git", ["config", "--unset", "filter.genestack-salt.clean"], { cwd: project });
  if (!existsSync(salts)) return;
  const known = readFileSync(salts, "utf8").split("\n").filter(Boolean);
  for (const name of readdirSync(project).filter((file) => /^Pulumi\..+\.yaml$/.test(file))) {
    const file = join(project, name);
    const lines = readFileSync(file, "utf8").split("\n");
    if (!lines.some((line) => known.includes(line))) continue;
    writeFileSync(file, lines.filter((line) => !known.includes(line)).join("\n"));
    await refreshIndex(name);
  }
}

async function recover(stack: Stack): Promise<void> {
  const backend = fileURLToPath(stack.env.PULUMI_BACKEND_URL!);
  const locks = join(backend, ".pulumi", "locks", "organization", "genestack", stack.name);
  if (existsSync(locks))
    for (const name of readdirSync(locks).filter((file) => file.endsWith(".json"))) {
      const { pid } = JSON.parse(readFileSync(join(locks, name), "utf8")) as { pid: number };
      if (processId(pid))
        throw new UserError(`pulumi is running on stack ${stack.name}`, {
          why: `process ${pid}`,
          remedy: "wait for it, or stop it",
        });
      await run("pulumi", ["cancel", "--yes", stack.name], { cwd: project, env: stack.env });
    }
  const deployment = JSON.parse(await pulumi(stack, ["stack", "export"])) as {
    deployment: { pending_operations?: unknown[] } | null;
  };
  if (!deployment.deployment?.pending_operations?.length) return;
  // What was being created is either there, and is taken over, or is created again.
  writeFileSync(interrupted(stack), "");
  delete deployment.deployment.pending_operations;
  await pulumi(stack, ["stack", "import"], JSON.stringify(deployment));
}

/** Is there from a kill of Pulumi until an update has ended well. */
const interrupted = (stack: Stack) =>
  join(fileURLToPath(stack.env.PULUMI_BACKEND_URL!), `interrupted-${stack.name}`);

/**
 * An object that a killed Pulumi has made belongs to that one, and Kubernetes has filled in defaults: to write the same once
 * more is a conflict then, in lists such as volumeClaimTemplates.
 */
const forced = (stack: Stack): Record<string, string> =>
  existsSync(interrupted(stack)) ? { PULUMI_K8S_ENABLE_PATCH_FORCE: "true" } : {};

/** What a stack is configured to be, as the program reads it. */
export async function stackSettings(stack: Stack): Promise<Settings> {
  const overlay = overlayOf(stack.name, stack.env.GENESTACK_OVERLAY ?? "");
  return settingsFrom(await pulumi(stack, [...listConfig, ...configFlags(stack)]), overlay);
}

/** Lists the configuration for `settingsFrom`, with the defaults of Pulumi.yaml and with secrets. */
export const listConfig = ["config", "--json", "--show-secrets"] as const;

/** The settings in the output of `listConfig`, with those of an overlay. */
export async function settingsFrom(json: string, overlay?: string): Promise<Settings> {
  // Loaded only where it is needed: the catalogue of options comes with it, and takes a second.
  const { readSettings } = await import("../settings/read");
  const config = JSON.parse(json) as Record<string, { value: string }>;
  const texts = Object.fromEntries(Object.entries(config).map(([key, { value }]) => [key, value]));
  return readSettings(overlaid(texts, overlay));
}

/**
 * Has Pulumi write its state once, at the end, and not before and after each of hundreds of objects, which takes as long as all
 * services do to start. What a first update has made until it is killed, the next one finds in the cluster.
 */
const withoutCheckpoints = { PULUMI_SKIP_CHECKPOINTS: "true" };

/**
 * `pulumi up` to the end; VERBOSE=1 shows its output. A cloud that is there gets a preview first, which refuses what cannot be
 * changed before anything is.
 *
 * @param isTrial whether the cluster is there for this cloud alone
 */
export async function updateStack(stack: Stack, isTrial = false): Promise<void> {
  const log = join(state, "logs", "pulumi-up.log");
  const args = ["up", "--stack", stack.name, "--yes", "--suppress-outputs", "--non-interactive"];
  args.push(...configFlags(stack));
  const isThere = Object.keys(await stackOutputs(stack)).length > 0;
  if (!isThere) args.push("--skip-preview");
  const writesOnce = isTrial && !isThere;
  const env = { ...stack.env, ...forced(stack), ...(writesOnce ? withoutCheckpoints : {}) };
  // Nothing else would tell the next update of a kill.
  if (writesOnce) writeFileSync(interrupted(stack), "");
  let withoutImage = "";
  const endWatch = watchImagePulls(stack.env, (failure) => {
    withoutImage = failure;
    interruptChildren();
  });
  const isVerbose = Boolean(process.env.VERBOSE);
  const result = await attempt("pulumi", args, {
    cwd: project,
    env,
    inherit: isVerbose,
    finishes: true,
    log,
  });
  endWatch();
  if (result.code === 0) {
    if (!isVerbose) console.log(summaryIn(result.stdout));
    return rmSync(interrupted(stack), { force: true });
  }
  if (withoutImage)
    throw new UserError(`pulumi up --stack ${stack.name} was stopped: a pod cannot pull its image`, {
      why: withoutImage,
      remedy: "correct the image name, the registry or its credentials, and run make up again",
    });
  const errors = errorsIn(result.stdout) || result.stderr.trim();
  throw new UserError(`pulumi up --stack ${stack.name} failed`, {
    why: `\n${errors}`,
    remedy: `resolve the cause and run make up again, which resumes this update; the full output is in ${log}`,
  });
}

/** The outputs of a stack, secrets included: never to be shown. */
export async function stackOutputs(stack: Stack): Promise<Record<string, unknown>> {
  return JSON.parse(await pulumi(stack, ["stack", "output", "--json", "--show-secrets"])) as Record<
    string,
    unknown
  >;
}
