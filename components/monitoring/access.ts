import type { KubeObject } from "../chart";
import { metricsPort } from "../infrastructure/rabbitmq";
import { ovnPorts } from "../openstack/ovn/access";
import { exporterPorts } from "./exporters";
import type { MonitoringArgs } from "./monitoring";
import { metadataOf, podsOf } from "./objects";
import { measuredServices } from "./openstack-exporter";

/** What Prometheus may list and connect to, and who may connect to it. */
export function accessObjects(args: MonitoringArgs): KubeObject[] {
  const { namespace, operatorNamespace, database, queue, neutron, grafanaNamespace } = args;
  const cloud = database.namespace;
  const prometheus = peer(namespace, "prometheus");
  const absent = [!neutron && "ovn", measuredServices(args).length === 0 && "openstack"];
  const exporters = Object.entries(exporterPorts).filter(([exporter]) => !absent.includes(exporter));
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: metadataOf("prometheus", namespace) },
    ...[namespace, operatorNamespace, cloud].flatMap((where) => discovery(where, namespace)),
    // Neither server asks for a password: people come by `kubectl port-forward`.
    admit("servers", namespace, {}, { podSelector: {} }),
    ...(grafanaNamespace
      ? [admit("grafana", namespace, podsOf("prometheus"), peer(grafanaNamespace, "grafana"), 9090)]
      : []),
    ...exporters.map(([exporter, port]) =>
      // Patches target the name monitoring-exporters, so one policy keeps it.
      admit(
        exporter === "api" ? "exporters" : `exporters-${exporter}`,
        cloud,
        podsOf("exporters", exporter),
        prometheus,
        port,
      ),
    ),
    admit("queue", cloud, podsOf(queue.name, "rabbitmq"), prometheus, metricsPort),
    ...(neutron
      ? [
          admit(
            "ovn",
            cloud,
            podsOf("ovn", "nb"),
            { podSelector: podsOf("exporters", "ovn") },
            ovnPorts.nb.clients,
          ),
        ]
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

const peer = (namespace: string, application: string): object => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
  podSelector: podsOf(application),
});

const admit = (
  name: string,
  namespace: string,
  podSelector: object,
  client: object,
  port?: number,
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
