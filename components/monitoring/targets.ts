import type { KubeObject } from "../chart";
import { apiUrls, exporterPorts, publicTlsUrls } from "./exporters";
import type { MonitoringArgs } from "./monitoring";
import { customResource, podsOf } from "./objects";
import { measuredServices } from "./openstack-exporter";

/** Selects what Prometheus needs of Envoy's statistics: responses by route, and the expiry of its xDS certificate. */
export const envoyStatistics = [
  String.raw`^cluster\.httproute/[^.]+\.upstream_rq_(\d{3}|time)$`,
  String.raw`^cluster\.xds_cluster\.ssl\.certificate\.xds_certificate\.`,
].join("|");

/** What Prometheus reads. The name of each is the label `job` of its metrics. */
export function scrapeTargets(args: MonitoringArgs): KubeObject[] {
  const { database, queue, neutron } = args;
  const ovnServers =
    neutron && `${neutron.ovn.northbound},${neutron.ovn.southbound}`.replaceAll("ssl:", "").split(",");
  return [
    ...probe("api", apiUrls(args), args, { targetLabel: "service", regex: "https?://([a-z]+)-.*" }),
    ...probe("public", publicTlsUrls(args), args, { targetLabel: "service", regex: "https://(.*)" }),
    ...probe("database", database.servers, args),
    ...probe("ovn", ovnServers ?? [], args),
    podMonitor("queue", args, database.namespace, podsOf(queue.name, "rabbitmq"), { port: "prometheus" }),
    ...(measuredServices(args).length > 0
      ? [
          podMonitor("openstack", args, database.namespace, podsOf("exporters", "openstack"), {
            port: "server",
          }),
        ]
      : []),
    // Its labels `namespace` and `pod` are of what it describes.
    podMonitor("kubernetes", args, database.namespace, podsOf("exporters", "kubernetes"), {
      port: "server",
      honorLabels: true,
    }),
    podMonitor("gateway", args, args.operatorNamespace, podsOf("envoy", "proxy"), {
      port: "metrics",
      path: "/stats/prometheus",
      params: { filter: [envoyStatistics] },
      metricRelabelings: [
        {
          sourceLabels: ["envoy_cluster_name"],
          regex: "httproute/[^/]+/([a-z]+)-.*",
          targetLabel: "service",
        },
        {
          sourceLabels: ["envoy_cluster_name"],
          regex: "xds_cluster",
          targetLabel: "service",
          replacement: "envoy-gateway",
        },
      ],
    }),
  ];
}

/** Servers that an exporter asks by their addresses: one that is gone is reported, where a pod would just be missing. */
function probe(
  job: keyof typeof exporterPorts | "public",
  targets: string[],
  { namespace, database }: MonitoringArgs,
  label = { targetLabel: "server", regex: String.raw`([^.]+)\..*` },
): KubeObject[] {
  const exporter = job === "public" ? "api" : job;
  const spec = {
    jobName: job,
    ...(job === "public" && { module: job }),
    prober: { url: `exporters-${exporter}.${database.namespace}.svc:${exporterPorts[exporter]}` },
    targets: {
      staticConfig: { static: targets, relabelingConfigs: [{ sourceLabels: ["instance"], ...label }] },
    },
  };
  return targets.length > 0 ? [customResource("Probe", job, namespace, spec)] : [];
}

const podMonitor = (
  job: string,
  args: MonitoringArgs,
  namespace: string,
  selector: object,
  endpoint: object,
): KubeObject =>
  customResource("PodMonitor", job, args.namespace, {
    namespaceSelector: { matchNames: [namespace] },
    selector,
    podMetricsEndpoints: [{ ...endpoint, relabelings: [{ targetLabel: "job", replacement: job }] }],
  });
