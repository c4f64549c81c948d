import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, run, type RunResult } from "../../lib/run";
import { make } from "./cloud";
import { project } from "./preview";

/** A clone of the project with a cluster of its own, as a user has it. */
export interface Checkout {
  folder: string;
  /** Checks a commit out; at first it is that of the project. */
  checkOut: (commit: string) => Promise<unknown>;
  make: (...args: string[]) => Promise<RunResult>;
  /** Runs a command, which variables may precede. */
  attempt: (...words: string[]) => Promise<RunResult>;
  /** Runs a script in the environment of the clone's cloud. */
  shell: (script: string, env?: Record<string, string>) => Promise<string>;
  /** Deletes its cluster and itself. */
  remove: () => Promise<void>;
}

/** Clones the project, whose own cluster goes: a machine has one. */
export async function cloneProject(): Promise<Checkout> {
  const destroyed = await make("destroy");
  if (destroyed.code !== 0) throw new Error(destroyed.stderr);
  const parent = mkdtempSync(join(tmpdir(), "genestack-checkout-"));
  const folder = join(parent, "genestack");
  await run("git", ["clone", "--quiet", project, folder]);
  const options = { cwd: folder, timeout: 3600 };
  return {
    folder,
    checkOut: (commit) => run("git", ["checkout", "--quiet", commit], options),
    make: (...args) => attempt("env", [...withoutProject(), "make", ...args], options),
    attempt: (...words) => attempt("env", [...withoutProject(), ...words], options),
    shell: (script, env) =>
      run("env", [...withoutProject(), "sh", "-euc", `. .genestack/env; ${script}`], { ...options, env }),
    remove: async () => {
      await attempt("env", [...withoutProject(), "make", "destroy"], options);
      rmSync(parent, { recursive: true, force: true });
    },
  };
}

/** Arguments of `env` that take away what the tests have of the project's own `.genestack/env`. */
function withoutProject(): string[] {
  const names = Object.keys(process.env).filter((name) =>
    /^(PULUMI_|OS_|GENESTACK_|KUBECONFIG$|NODE_TEST_CONTEXT$|MAKEFLAGS$)/.test(name),
  );
  const path = process.env.PATH!.split(":").filter((folder) => !folder.startsWith(project));
  return [...names.flatMap((name) => ["-u", name]), `PATH=${path.join(":")}`];
}
