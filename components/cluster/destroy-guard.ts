import type * as pulumi from "@pulumi/pulumi";
import { registerObject, setFields } from "../chart";

/**
 * Makes `pulumi destroy` fail on another cluster before it deletes anything. That command does not run the program, and
 * objects of every cloud have the same names.
 *
 * The guard depends on the whole cloud, so Pulumi deletes it first. It is a patch, which the provider deletes by applying
 * an empty object (Relinquish in pkg/ssa). That succeeds on the marker, which only this cluster has; anywhere else it
 * would create a RoleBinding without a role, which the API server rejects. The marker has no subjects and grants nothing.
 */
export function guardDestroy(cluster: string, cloud: pulumi.Resource, namespace: pulumi.Resource): void {
  const marker = {
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "RoleBinding",
    metadata: { name: `stack-belongs-to-cluster-${cluster}`, namespace: "openstack" },
  };
  const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: "none" };
  // No UID in these names: in a move, Pulumi refreshes only the resources that the program still declares.
  registerObject("cluster-marker", { ...marker, roleRef }, { parent: cloud, dependsOn: namespace });
  setFields("fails-if-KUBECONFIG-is-another-cluster", marker, {
    parent: cloud,
    dependsOn: cloud,
    retainOnDelete: false,
  });
}
