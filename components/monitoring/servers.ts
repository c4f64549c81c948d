import type { KubeObject } from "../chart";
import { podNames } from "../chart/stateful-set";
import { mebibytes } from "../infrastructure/resources";
import type { MonitoringArgs } from "./monitoring";
import { customResource, podsOf } from "./objects";
import { kubeletScrapeClass } from "./volumes";

/** The operator names pods `prometheus-cloud-0`, and reads receivers from the Secret `alertmanager-cloud`. */
const name = "cloud";

export const prometheus = (args: MonitoringArgs): KubeObject =>
  customResource("Prometheus", name, args.namespace, {
    ...serverSpec("prometheus", args.storage.size, args),
    serviceAccountName: "prometheus",
    resources: { requests: { cpu: "20m", memory: "256Mi" }, limits: { memory: "2Gi" } },
    // Alerts are to fire within two minutes, of which Kubernetes may take one to notice.
    scrapeInterval: "10s",
    evaluationInterval: "10s",
    retention: args.retention,
    // Compaction needs the rest. Its MB are MiB.
    retentionSize: `${Math.floor(mebibytes(args.storage.size) * 0.8)}MB`,
    // All of its namespace, so that an operator's own rules and targets count as well.
    podMonitorSelector: {},
    serviceMonitorSelector: {},
    probeSelector: {},
    ruleSelector: {},
    scrapeClasses: [kubeletScrapeClass],
    serviceDiscoveryRole: "EndpointSlice",
    alerting: { alertmanagers: [{ name: "alertmanager-operated", port: "web" }] },
    configMaps: ["dashboards"],
    additionalArgs: [{ name: "web.user-assets", value: "/etc/prometheus/configmaps/dashboards" }],
  });

export const alertmanager = (args: MonitoringArgs): KubeObject =>
  customResource("Alertmanager", name, args.namespace, {
    // Its volume holds silences.
    ...serverSpec("alertmanager", "1Gi", args),
    automountServiceAccountToken: false,
    resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "256Mi" } },
  });

export const prometheusPods = ({ replicas }: MonitoringArgs): string[] =>
  podNames(`prometheus-${name}`, replicas);

/** `nobody`, as in the published images. */
const user = 65534;

function serverSpec(program: "prometheus" | "alertmanager", size: string, args: MonitoringArgs): object {
  const image = args.images[program];
  const { storageClass } = args.storage;
  return {
    image,
    // The operator chooses flags by it, and would assume the newest.
    version: /:(v?\d+\.\d+[\d.]*)/.exec(image)?.[1],
    replicas: args.replicas,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: user,
      runAsGroup: user,
      fsGroup: user,
      seccompProfile: { type: "RuntimeDefault" },
    },
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: "kubernetes.io/hostname", labelSelector: podsOf(program) },
        ],
      },
    },
    storage: {
      volumeClaimTemplate: {
        metadata: { name: "data" },
        spec: {
          resources: { requests: { storage: size } },
          ...(storageClass ? { storageClassName: storageClass } : {}),
        },
      },
    },
  };
}
