import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { UserError } from "./error";
import { withContext } from "./kube-context";

/** The cluster is unreachable, or refuses our credentials. */
export class NoCluster extends UserError {}

/** Runs kubectl against one cluster and returns its output. Throws NoCluster. */
export type Kubectl = (...args: string[]) => Promise<string>;

const execute = promisify(execFile);

/** The API server's own default. A cluster that has answered is reachable, and a large one takes long to list its pods. */
const secondsOnceReached = 60;

/** kubectl runs a credential plugin, such as a cloud's CLI or an OIDC login, within the timeout of its first request. */
const secondsWithPlugin = 30;

/** A caller may pass it, in seconds. */
const timeoutFlag = "--request-timeout=";

/**
 * kubectl supports every authentication method that a kubeconfig can name.
 *
 * @param flags select the cluster. Default: the current context of KUBECONFIG.
 * @param seconds to wait for the first answer; at least 30 with a credential plugin
 */
export function kubectlWith(flags: string[] = [], seconds = 5): Kubectl {
  const isInPod = Boolean(process.env.KUBERNETES_SERVICE_HOST);
  const run: Kubectl = async (...args) => {
    const own = args.find((arg) => arg.startsWith(timeoutFlag));
    const limit = own ? parseFloat(own.slice(timeoutFlag.length)) : seconds;
    const command = [...(await withContext(flags)), ...args.filter((arg) => arg !== own)];
    // With that flag, kubectl ignores a pod's service account and calls localhost:8080.
    if (!isInPod) command.push(`${timeoutFlag}${limit}s`);
    try {
      return (await execute("kubectl", command, { maxBuffer: 2 ** 28, timeout: (limit + 1) * 1000 })).stdout;
    } catch (error) {
      const { code, stderr = "" } = error as { code?: unknown; stderr?: string };
      if (code === "ENOENT")
        throw new NoCluster("the cluster cannot be checked: kubectl is not on PATH", {
          remedy: "install it: https://kubernetes.io/docs/tasks/tools",
        });
      throw new NoCluster("the cluster cannot be read", {
        why: stderr.trim().split("\n").pop() || `kubectl got no answer within ${limit} s`,
        remedy: "check KUBECONFIG, and the output of `kubectl get nodes`",
      });
    }
  };
  let kubeconfig: Promise<string> | undefined;
  return async (...args) => {
    // Without a kubeconfig, kubectl would call whatever listens on port 8080 of this machine.
    const config = isInPod ? "" : await (kubeconfig ??= run("config", "view", "--minify"));
    if (/^ +exec:$/m.test(config)) seconds = Math.max(seconds, secondsWithPlugin);
    const output = await run(...args);
    seconds = secondsOnceReached;
    return output;
  };
}
