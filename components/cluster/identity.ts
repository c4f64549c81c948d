import { UserError } from "../../lib/error";
import type { Kubectl } from "../../lib/kube/client";
import type { Deployed } from "./deployed";

/** What tells a cluster from others, whichever kubeconfig or address reaches it. */
export interface Identity {
  /** UID of the namespace kube-system. */
  cluster: string;
  /** UID of the namespace openstack, if it exists. */
  namespace?: string;
}

/** @param timeout seconds */
export async function readIdentity(kubectl: Kubectl, timeout = 30): Promise<Identity> {
  const flags = ["--ignore-not-found", "--output=jsonpath={.items[*].metadata.uid}"];
  const answer = await kubectl(["get", "namespaces", "kube-system", "openstack", ...flags], { timeout });
  const [cluster = "", namespace] = answer.trim().split(" ");
  return { cluster, namespace };
}

/** Whether the state describes a cloud on another cluster. An older state is recognised by its namespace. */
export function isOtherCluster({ binding, namespace }: Deployed, live: Identity): boolean {
  if (binding?.cluster !== undefined) return binding.cluster !== live.cluster;
  return namespace !== undefined && namespace !== live.namespace;
}

/** The command that makes Pulumi find out what the new cluster lacks. */
export const moveCommand = "pulumi up --refresh --run-program";

export function otherClusterError(
  stack: string,
  { binding, namespace }: Deployed,
  live: Identity,
): UserError {
  const recorded =
    binding?.cluster === undefined
      ? `the cluster whose namespace openstack has the UID ${namespace}`
      : `cluster ${binding.cluster}`;
  return new UserError(`stack "${stack}" belongs to another Kubernetes cluster`, {
    why:
      `it was deployed to ${recorded}, and the kubeconfig points at cluster ${live.cluster} ` +
      "(a cluster is named by the UID of its namespace kube-system). Nothing was changed",
    remedy:
      "select the right cluster with KUBECONFIG or `kubectl config use-context`. To move the cloud to this cluster, run " +
      `\`pulumi config set genestack:moveToCluster ${live.cluster}\`, then \`${moveCommand}\` (docs/configure/clusters.md)`,
  });
}
