import type { KubeObject } from "../chart";

/** Not `monitoring`, which many clusters have for their own. */
export const monitoringNamespace = "openstack-monitoring";

/**
 * What pods of each namespace may do, as its label says: Kubernetes refuses others, and a cluster whose default is stricter
 * takes these. https://kubernetes.io/docs/concepts/security/pod-security-standards/
 */
const podSecurity = {
  // Networks and instances are made on the nodes themselves.
  openstack: "privileged",
  operators: "restricted",
  [monitoringNamespace]: "restricted",
};

export type NamespaceName = keyof typeof podSecurity;

/** The namespaces that a cloud has. */
export const namespacesOf = ({ monitoring }: { monitoring: { enabled?: boolean } }): NamespaceName[] =>
  monitoring.enabled ? ["openstack", "operators", monitoringNamespace] : ["openstack", "operators"];

/** On the namespace `openstack`: the release that this project's stack files set at the cloud's last update. */
export const shippedReleaseAnnotation = "genestack.io/shipped-release";

/** A namespace of the cloud. */
export const namespaceObject = (name: NamespaceName, annotations?: Record<string, string>): KubeObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: {
    name,
    labels: {
      "app.kubernetes.io/part-of": "genestack",
      "pod-security.kubernetes.io/enforce": podSecurity[name],
    },
    ...(annotations && { annotations }),
  },
});
