import type { KubeObject } from "../chart";
import type { MonitoringArgs } from "./monitoring";
import { metadataOf, podsOf } from "./objects";

/** What Prometheus may list and connect to, and who may connect to it. */
export function accessObjects({
  namespace,
  operatorNamespace,
  database,
  queue,
  neutron,
}: MonitoringArgs): KubeObject[] {
  const cloud = database.namespace;
  const prometheus = {
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
    podSelector: podsOf("prometheus"),
  };
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: metadataOf("prometheus", namespace) },
    ...[namespace, operatorNamespace, cloud].flatMap((where) => discovery(where, namespace)),
    // Neither server asks for a password: people come by `kubectl port-forward`.
    admit("servers", namespace, {}, { podSelector: {} }),
    admit("exporters", cloud, podsOf("exporters"), prometheus, "server"),
    admit("queue", cloud, podsOf(queue.name, "rabbitmq"), prometheus, "prometheus"),
    ...(neutron
      ? [admit("ovn", cloud, podsOf("ovn", "nb"), { podSelector: podsOf("exporters", "ovn") }, "server")]
      : []),
  ];
}

/** Lets Prometheus, which runs in `home`, find its targets in a namespace. */
function discovery(namespace: string, home: string): KubeObject[] {
  const apiGroup = "rbac.authorization.k8s.io";
  const metadata = metadataOf(`discover-${namespace}`, namespace);
  const verbs = ["list", "watch"];
  return [
    {
      apiVersion: `${apiGroup}/v1`,
      kind: "Role",
      metadata,
      rules: [
        { apiGroups: [""], resources: ["pods", "services"], verbs },
        { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"], verbs },
      ],
    },
    {
      apiVersion: `${apiGroup}/v1`,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup, kind: "Role", name: metadata.name },
      subjects: [{ kind: "ServiceAccount", name: "prometheus", namespace: home }],
    },
  ];
}

const admit = (
  name: string,
  namespace: string,
  podSelector: object,
  client: object,
  port?: string,
): KubeObject => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "NetworkPolicy",
  metadata: metadataOf(`monitoring-${name}`, namespace),
  spec: {
    podSelector,
    policyTypes: ["Ingress"],
    ingress: [{ from: [client], ...(port ? { ports: [{ port }] } : {}) }],
  },
});
