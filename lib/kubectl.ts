import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { UserError } from "./error";

/** The cluster is unreachable, or refuses our credentials. */
export class NoCluster extends UserError {}

/** Runs kubectl against one cluster and returns its output. Throws NoCluster. */
export type Kubectl = (...args: string[]) => Promise<string>;

const execute = promisify(execFile);

/** The API server's own default. A cluster that has answered is reachable, and a large one takes long to list its pods. */
const secondsOnceReached = 60;

/**
 * kubectl supports every authentication method that a kubeconfig can name.
 *
 * @param flags select the cluster. Default: the current context of KUBECONFIG.
 * @param seconds to wait for the first answer
 */
export function kubectlWith(flags: string[] = [], seconds = 5): Kubectl {
  const run: Kubectl = async (...args) => {
    try {
      const limits = { maxBuffer: 2 ** 28, timeout: (seconds + 1) * 1000 };
      const hasTimeout = args.some((arg) => arg.startsWith("--request-timeout="));
      const timeout = hasTimeout ? [] : [`--request-timeout=${seconds}s`];
      return (await execute("kubectl", [...flags, ...args, ...timeout], limits)).stdout;
    } catch (error) {
      const { code, stderr = "" } = error as { code?: unknown; stderr?: string };
      if (code === "ENOENT")
        throw new NoCluster("the cluster cannot be checked: kubectl is not on PATH", {
          remedy: "install it: https://kubernetes.io/docs/tasks/tools",
        });
      throw new NoCluster("the cluster cannot be read", {
        why: stderr.trim().split("\n").pop() || `kubectl got no answer within ${seconds} s`,
        remedy: "check KUBECONFIG, and the output of `kubectl get nodes`",
      });
    }
  };
  let configured: Promise<unknown> | undefined;
  return async (...args) => {
    // Without a kubeconfig, kubectl would call whatever listens on port 8080 of this machine.
    if (!process.env.KUBERNETES_SERVICE_HOST) await (configured ??= run("config", "view", "--minify"));
    const output = await run(...args);
    seconds = secondsOnceReached;
    return output;
  };
}
