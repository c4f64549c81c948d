import { UserError } from "../error";
import { attempt, type RunOptions } from "../run";
import { unreachable } from "./error";

/*
 * kubectl reads the current context on every call. `kubectl config use-context` in another terminal would send the rest of a restore
 * or a drain to another cluster, so this process keeps the context that it saw first.
 */

export interface Context {
  /** Empty in a pod that uses its service account. */
  name: string;
  /** Whether kubectl runs a credential plugin, such as a cloud's CLI or an OIDC login. */
  hasPlugin: boolean;
}

const contexts = new Map<string, Promise<Context>>();

export function pinnedContext(flags: string[] = [], env?: RunOptions["env"]): Promise<Context> {
  const key = JSON.stringify([flags, env?.KUBECONFIG ?? process.env.KUBECONFIG]);
  if (!contexts.has(key)) contexts.set(key, readContext(flags, env));
  return contexts.get(key)!;
}

async function readContext(flags: string[], env?: RunOptions["env"]): Promise<Context> {
  const output = '--output=jsonpath={.current-context}{"\\n"}{.users[*].user.exec.command}';
  const args = [...flags, "config", "view", "--minify", output];
  const { code, stdout, stderr } = await attempt("kubectl", args, { env, timeout: 60 }).catch(() => {
    throw unreachable("kubectl is not on PATH", "install it: https://kubernetes.io/docs/tasks/tools");
  });
  // Without a kubeconfig, kubectl would call whatever listens on port 8080 of this machine.
  if (code !== 0 && !process.env.KUBERNETES_SERVICE_HOST) throw unreachable(stderr.trim());
  const [name = "", plugin] = stdout.split("\n");
  return { name, hasPlugin: Boolean(plugin) };
}

/** The flags that select a cluster, with its pinned context. */
export const withContext = (flags: string[], { name }: Context): string[] =>
  name ? [...flags, `--context=${name}`] : flags;

/** Call it before starting a program that reads the current context itself, such as Pulumi. */
export async function refuseSwitchedContext(): Promise<void> {
  const [pinned, current] = await Promise.all([pinnedContext(), readContext([])]);
  if (current.name !== pinned.name)
    throw new UserError(`the current context is no longer "${pinned.name}", so the update was not started`, {
      remedy: "switch back with `kubectl config use-context`, and run the command again",
    });
}
