import { attempt, type RunOptions, type RunResult } from "../../lib/run";

/** A stack of the Pulumi project in a folder. */
export interface Stack {
  folder: string;
  name: string;
  /** Added to the environment of Pulumi and the program. */
  env?: Record<string, string>;
}

export const pulumiOn = (stack: Stack, args: string[], options?: RunOptions): Promise<RunResult> =>
  attempt("pulumi", [...args, "--stack", stack.name, "--non-interactive"], {
    ...options,
    cwd: stack.folder,
    env: { ...stack.env, ...options?.env },
  });
