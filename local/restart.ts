import { run, type RunOptions } from "./run";

/** Restarts workloads of the cloud, given as `kind/name`, all at once, and waits for their rollouts. */
export async function restartWorkloads(
  workloads: string[],
  options: Pick<RunOptions, "env" | "signal"> = {},
): Promise<void> {
  const rollout = (args: string[], timeout?: number): Promise<string> =>
    run("kubectl", ["rollout", ...args, "--namespace=openstack"], { ...options, timeout });
  if (workloads.length > 0) await rollout(["restart", ...workloads], 60);
  // As long as an update waits for a DaemonSet.
  for (const workload of workloads) await rollout(["status", workload, "--timeout=45m"]);
}
