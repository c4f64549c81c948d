import { kubectl } from "../lib/kube/client";
import type { RunOptions } from "../lib/run";

/**
 * Restarts workloads of the cloud, given as `kind/name`, all at once, and waits for their rollouts.
 *
 * @param options.minutes how long each rollout may take
 */
export async function restartWorkloads(
  workloads: string[],
  { minutes = 15, ...options }: Pick<RunOptions, "env" | "signal"> & { minutes?: number } = {},
): Promise<void> {
  const rollout = (args: string[], timeout?: number): Promise<string> =>
    kubectl(["rollout", ...args], { ...options, timeout, finishes: true });
  if (workloads.length > 0) await rollout(["restart", ...workloads], 60);
  for (const workload of workloads) await rollout(["status", workload, `--timeout=${minutes}m`]);
}
