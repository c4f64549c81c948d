import { run } from "./run";

/** Restarts workloads of the cloud, given as `kind/name`, all at once, and waits for their rollouts. */
export async function restartWorkloads(workloads: string[], env?: Record<string, string>): Promise<void> {
  const rollout = (...args: string[]): Promise<string> =>
    run("kubectl", ["rollout", ...args, "--namespace=openstack"], { env, timeout: 900 });
  await rollout("restart", ...workloads);
  for (const workload of workloads) await rollout("status", workload);
}
