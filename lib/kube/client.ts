import { attempt, type RunOptions } from "../run";
import { type Context, pinnedContext, withContext } from "./context";
import { errorOf, hasReason, KubeError, noAnswer } from "./error";
import type { Kinds } from "./objects";

/* The only way to the cluster. It runs kubectl, which supports every authentication method that a kubeconfig can name. */

/** The cloud's namespace, which applies unless the arguments name another. */
export const namespace = "openstack";

/** Runs kubectl against one cluster, and returns its output. Throws KubeError. The default timeout is the API server's, 60 s. */
export type Kubectl = (args: string[], options?: RunOptions) => Promise<string>;

/** A credential plugin runs within the timeout of the first request. */
const secondsWithPlugin = 30;

/** In seconds; undefined for a call without a limit. */
export function timeoutOf({ hasPlugin }: Context, options?: RunOptions): number | undefined {
  const { timeout } = { timeout: 60, ...options };
  return timeout && hasPlugin ? Math.max(timeout, secondsWithPlugin) : timeout;
}

/** @param flags select the cluster. Default: the current context of KUBECONFIG. */
export function connect(flags: string[] = []): Kubectl {
  return async (args, options) => {
    const context = await pinnedContext(flags, options?.env);
    // A user's kuberc can make `kubectl delete` ask. Without an answer it deletes nothing, and exits with 0.
    const noPrompt = args[0] === "delete" ? ["--interactive=false"] : [];
    const command = [...withContext(flags, context), `--namespace=${namespace}`, ...args, ...noPrompt];
    // Not --request-timeout, with which kubectl ignores a pod's service account.
    const timeout = timeoutOf(context, options);
    const { code, stdout, stderr } = await attempt("kubectl", command, { ...options, timeout });
    if (code === 0) return stdout;
    if (stderr.endsWith("SIGKILL")) throw noAnswer(timeout);
    throw errorOf(args.slice(0, 2).join(" "), stderr, stdout);
  };
}

export const kubectl = connect();

/** Keeps the terminal's signals, SIGINT and SIGHUP, from kubectl. */
export const detached = { finishes: true };

export async function readJson<Value>(
  kubectl: Kubectl,
  args: string[],
  options?: RunOptions,
): Promise<Value> {
  const answer = await kubectl(args, options);
  try {
    // --ignore-not-found prints nothing.
    return (answer.trim() === "" ? undefined : JSON.parse(answer)) as Value;
  } catch {
    // A busy cluster has ended an answer early.
    throw new KubeError("Other", `kubectl ${args.slice(0, 2).join(" ")} failed`, {
      why: `it returned ${answer.length} characters that are not valid JSON`,
      remedy: "run the command again",
    });
  }
}

/** What `kubectl get` lists. A kind whose CRD is missing has no objects. */
export async function list<Kind extends string>(
  kubectl: Kubectl,
  kinds: Kind,
  ...flags: string[]
): Promise<Kinds<Kind>[]> {
  try {
    return (await readJson<{ items: Kinds<Kind>[] }>(kubectl, ["get", kinds, ...flags, "--output=json"]))
      .items;
  } catch (error) {
    if (hasReason(error, "NoSuchKind")) return [];
    throw error;
  }
}

/** One object, if it exists. */
export const find = <Kind extends string>(
  kubectl: Kubectl,
  kind: Kind,
  name: string,
  options?: RunOptions,
): Promise<Kinds<Kind> | undefined> =>
  readJson(kubectl, ["get", kind, name, "--ignore-not-found", "--output=json"], options);
