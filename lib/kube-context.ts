import { UserError } from "./error";
import { attempt, run, type RunOptions, type RunResult } from "./run";

/*
 * kubectl reads the current context on every call. `kubectl config use-context` in another terminal would send the rest of a restore
 * or a drain to another cluster, so this process keeps the context that it saw first.
 */

const contexts = new Map<string, Promise<string | undefined>>();

/** Undefined if the kubeconfig has no current context, as in a pod that uses its service account. */
export function pinnedContext(flags: string[] = [], env?: RunOptions["env"]): Promise<string | undefined> {
  const key = JSON.stringify([flags, env?.KUBECONFIG ?? process.env.KUBECONFIG]);
  if (!contexts.has(key)) contexts.set(key, readContext(flags, env));
  return contexts.get(key)!;
}

/** If kubectl is missing or the kubeconfig is invalid, the caller's own command reports it. */
const readContext = (flags: string[], env?: RunOptions["env"]): Promise<string | undefined> =>
  run("kubectl", [...flags, "config", "current-context"], { env, timeout: 60 }).then(
    (name) => name.trim(),
    () => undefined,
  );

/** Adds that context to the flags that select a cluster, unless they name one. */
export async function withContext(flags: string[], env?: RunOptions["env"]): Promise<string[]> {
  if (flags.some((flag) => flag.startsWith("--context="))) return flags;
  const context = await pinnedContext(flags, env);
  return context ? [...flags, `--context=${context}`] : flags;
}

/** Call it before starting a program that reads the current context itself, such as Pulumi. */
export async function refuseSwitchedContext(): Promise<void> {
  const [pinned, current] = await Promise.all([pinnedContext(), readContext([])]);
  if (pinned && current !== pinned)
    throw new UserError(`the current context is no longer "${pinned}", so the update was not started`, {
      remedy: "switch back with `kubectl config use-context`, and run the command again",
    });
}

export const runKubectl = async (args: string[], options: RunOptions): Promise<string> =>
  run("kubectl", [...(await withContext([], options.env)), ...args], options);

export const attemptKubectl = async (args: string[], options: RunOptions): Promise<RunResult> =>
  attempt("kubectl", [...(await withContext([], options.env)), ...args], options);
