import type { KubeObject } from "../chart";

/** Replaces these ClusterRoleBindings with a RoleBinding of the same ClusterRole in each namespace. */
export function bindInNamespaces(
  objects: KubeObject[],
  bindings: string[],
  namespaces: string[],
): KubeObject[] {
  return objects.flatMap((object) =>
    object.kind === "ClusterRoleBinding" && bindings.includes(object.metadata.name)
      ? namespaces.map((namespace) => ({
          ...object,
          kind: "RoleBinding",
          metadata: { ...object.metadata, namespace },
        }))
      : [object],
  );
}

/**
 * What mariadb-operator still needs in the whole cluster: it binds Galera's agents to `system:auth-delegator`. Kubernetes
 * lets it grant only the rights that it has there itself.
 */
export function agentBindingRights({
  apiVersion,
  metadata: { labels },
  roleRef,
  subjects,
}: KubeObject): KubeObject[] {
  const metadata = { name: "mariadb-operator-agent-bindings", ...(labels && { labels }) };
  const rules = [
    { apiGroups: [roleRef.apiGroup], resources: ["clusterrolebindings"], verbs: ["create", "list", "watch"] },
  ];
  return [
    { apiVersion, kind: "ClusterRole", metadata, rules },
    {
      apiVersion,
      kind: "ClusterRoleBinding",
      metadata,
      roleRef: { ...roleRef, name: metadata.name },
      subjects,
    },
  ];
}
