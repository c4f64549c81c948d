import { run } from "../../lib/run";
import { eventually, kubectl, namespace } from "./cloud";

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
