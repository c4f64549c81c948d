import type { KubeObject } from "../chart";
import type { MonitoringArgs } from "./monitoring";
import { customResource, metadataOf } from "./objects";

/* Only the kubelet knows how full a volume is. */

/** As `df` computes it, without the blocks that are reserved for root. */
export const volumeUsage = `max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes
  / (kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes))`;

/** A PodMonitor cannot name the token's file itself. */
export const kubeletScrapeClass = {
  name: "kubelet",
  authorization: { credentialsFile: "/var/run/secrets/kubernetes.io/serviceaccount/token" },
};

/** Scrapes the kubelets of the nodes that run the control plane, so compute nodes add no targets. */
export function volumeMonitor({ namespace, database }: MonitoringArgs): KubeObject {
  const namespaces = [database.namespace, namespace];
  const endpoint = {
    scheme: "https",
    // A kubelet measures its volumes once a minute, and its metrics are slow to render on a busy node.
    interval: "30s",
    scrapeTimeout: "30s",
    // By default kubelets sign their own certificates.
    tlsConfig: { insecureSkipVerify: true },
    honorLabels: true,
    relabelings: [
      {
        action: "keep",
        sourceLabels: ["__meta_kubernetes_pod_controller_kind"],
        regex: "StatefulSet|ReplicaSet",
      },
      {
        sourceLabels: ["__meta_kubernetes_pod_host_ip"],
        targetLabel: "__address__",
        replacement: "$1:10250",
      },
      {
        sourceLabels: ["__address__"],
        regex: "(.*:.*):10250",
        targetLabel: "__address__",
        replacement: "[$1]:10250",
      },
      { targetLabel: "job", replacement: "volumes" },
      // The pods of one node then yield equal targets, which Prometheus merges.
      { action: "labeldrop", regex: "namespace|pod|container" },
    ],
    metricRelabelings: [
      {
        action: "keep",
        sourceLabels: ["__name__", "namespace"],
        regex: `kubelet_volume_stats_(used|available)_bytes;(${namespaces.join("|")})`,
      },
    ],
  };
  return customResource("PodMonitor", "volumes", namespace, {
    scrapeClass: kubeletScrapeClass.name,
    namespaceSelector: { matchNames: namespaces },
    selector: {},
    podMetricsEndpoints: [endpoint],
  });
}

/** Not nodes/proxy, which would also allow exec in every pod. */
export function kubeletAccess({ namespace }: MonitoringArgs): KubeObject[] {
  const apiGroup = "rbac.authorization.k8s.io";
  const { name, labels } = metadataOf(`${namespace}-kubelet`, namespace);
  const common = { apiVersion: `${apiGroup}/v1`, metadata: { name, labels } };
  return [
    {
      ...common,
      kind: "ClusterRole",
      rules: [{ apiGroups: [""], resources: ["nodes/metrics"], verbs: ["get"] }],
    },
    {
      ...common,
      kind: "ClusterRoleBinding",
      roleRef: { apiGroup, kind: "ClusterRole", name },
      subjects: [{ kind: "ServiceAccount", name: "prometheus", namespace }],
    },
  ];
}
