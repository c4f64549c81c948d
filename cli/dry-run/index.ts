import { fork } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "yaml";
import type { RunResult } from "../../lib/run";
import { Interrupted } from "../command";
import { previewWithEngine } from "./engine";
import type { Answer, Request } from "./program";
import { pulumiOn, type Stack } from "./stack";
import type { Outcome } from "./steps";

export interface DryRunOptions {
  /** A draft of the stack file. */
  configFile?: string;
  /** Further flags of `pulumi preview`. */
  flags?: string[];
  /** Whether the API server is to validate the changed objects, which only the engine has it do. */
  validates?: boolean;
  /** From `exportState`, if the caller needs it too. */
  state?: Promise<RunResult>;
  /** Of a command that handles interrupts itself. */
  signal?: AbortSignal;
}

/** With its secrets, on which the objects depend. */
export const exportState = (stack: Stack): Promise<RunResult> =>
  pulumiOn(stack, ["stack", "export", "--show-secrets"]);

/**
 * What `pulumi up` would do. It runs the program against the exported state, which takes a fraction of a preview's time. Pulumi's
 * engine takes over for further flags, and for a program that does more than declare Kubernetes objects and passwords.
 */
export async function dryRun(stack: Stack, options: DryRunOptions = {}): Promise<Outcome> {
  const { configFile, flags = [], validates, signal } = options;
  const draft = configFile ? [`--config-file=${configFile}`] : [];
  const answer = flags.length === 0 && !validates ? await evaluate(stack, draft, options.state) : undefined;
  signal?.throwIfAborted();
  if (answer && "steps" in answer) return answer;
  if (answer) console.error(`This takes longer, because it needs Pulumi's engine: ${answer.unsupported}.`);
  return previewWithEngine(stack, [...draft, ...flags], signal !== undefined);
}

interface Project {
  name: string;
  main?: string;
  runtime: { options?: { typescript?: boolean; nodeargs?: string } };
}

/** Undefined where the program cannot be started. The engine then says why. */
async function evaluate(
  stack: Stack,
  draft: string[],
  state?: Promise<RunResult>,
): Promise<Answer | undefined> {
  const {
    name,
    main = ".",
    runtime,
  } = parse(readFileSync(join(stack.folder, "Pulumi.yaml"), "utf8")) as Project;
  const { typescript, nodeargs = "" } = runtime.options ?? {};
  if (typescript !== false) return { unsupported: "Pulumi compiles this program" };
  const child = fork(require.resolve("./program"), {
    cwd: stack.folder,
    env: { ...process.env, ...stack.env },
    execArgv: nodeargs.match(/\S+/g) ?? [],
    stdio: "ignore",
    serialization: "advanced",
  });
  let answer: Answer | undefined;
  child.once("message", (message) => (answer = message as Answer));
  const closed = once(child, "close");
  // A child that has ended is noticed below.
  const send = (message: Request | string): boolean => child.send(message, () => undefined);
  try {
    const exporting = state ?? exportState(stack);
    exporting.catch(() => undefined);
    const config = await pulumiOn(stack, ["config", "--json", "--show-secrets", ...draft]);
    if (config.code !== 0) return undefined;
    send({ project: name, stack: stack.name, main: resolve(stack.folder, main), config: config.stdout });
    const exported = await exporting;
    if (exported.code !== 0) return undefined;
    send(exported.stdout);
    const [, signal] = await closed;
    if (signal === "SIGINT") throw new Interrupted("interrupted");
    return answer;
  } finally {
    child.kill();
  }
}
