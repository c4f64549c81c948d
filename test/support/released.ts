import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { eventually, kubectl, namespace } from "./cloud";

/** Writes the program of a commit to a folder, with this checkout's packages and operator charts. */
export async function exportCommit(commit: string, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await run("sh", ["-c", 'git archive "$1" | tar -x -C "$2"', "sh", commit, folder], { cwd: project });
  for (const made of ["node_modules", "charts/vendor"]) symlinkSync(join(project, made), join(folder, made));
}

/**
 * Jobs of 96358fd fail where NetworkPolicies are enforced: the backup cannot reach MariaDB, and Nova's Jobs cannot reach
 * nova-api. `work` creates the namespace.
 */
export async function withOpenNetwork(work: () => Promise<unknown>): Promise<void> {
  const input = JSON.stringify({
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "allow-all", namespace },
    spec: { podSelector: {}, ingress: [{}], egress: [{}] },
  });
  await Promise.all([
    work(),
    eventually("the namespace", 290, () => run("kubectl", ["create", "--filename=-"], { input })),
  ]);
  await kubectl("delete", "networkpolicy", "allow-all", "-n", namespace);
}
