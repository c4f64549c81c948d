import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { KubeObject } from "../chart";
import { failedRequests } from "./alerts";
import type { MonitoringArgs } from "./monitoring";
import { metadataOf } from "./objects";
import { capacityUsage, networkUsage } from "./openstack-alerts";
import { volumeUsage } from "./volumes";

const requests = "sum by (service) (rate(envoy_cluster_upstream_rq[$window]))";
const backups = '{cronjob=~"backup-(points|drill)"}';

/** Dashboard -> title of a graph -> PromQL. `$window` grows with the time that is shown. */
export const dashboards: Record<string, Record<string, string>> = {
  Services: {
    "Probe success ratio": "min by (service) (avg_over_time(probe_success[$window]))",
    "Probe duration, seconds": "max by (service) (max_over_time(probe_duration_seconds[$window]))",
    "Requests per second": requests,
    "Failed requests per second": `sum by (service) (rate(${failedRequests}[$window])) or 0 * ${requests}`,
    "Milliseconds per request, 95th percentile":
      "histogram_quantile(0.95, sum by (service, le) (rate(envoy_cluster_upstream_rq_time_bucket[$window])))",
  },
  OpenStack: {
    "Services and agents down":
      "sum by (binary) (1 - max by (binary, host) (openstack_service_up or ovn_agent_up))",
    "Capacity usage ratio": capacityUsage,
    "IPv4 address usage ratio": networkUsage,
    "Resources by status": "max by (kind, status) (openstack_resources) or on () vector(0)",
    "Resources that failed in the last hour": "max by (kind) (openstack_resources_failed)",
    "Resources stuck": "max by (kind) (openstack_resources_stuck)",
  },
  Database: {
    Answers: "min by (server) (min_over_time(mysql_up[$window]))",
    "Connection usage ratio":
      "max by (server) (mysql_global_status_threads_connected / mysql_global_variables_max_connections)",
    "Queries per second": "max by (server) (rate(mysql_global_status_queries[$window]))",
    "Row lock waits per second": "max by (server) (rate(mysql_global_status_innodb_row_lock_waits[$window]))",
  },
  Queue: {
    "Messages waiting": "sum by (pod) (rabbitmq_queue_messages_ready)",
    "Messages per second": "sum by (pod) (rate(rabbitmq_global_messages_received_total[$window]))",
    "Memory usage ratio":
      "max by (pod) (rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes)",
    "Free disk, GiB": "min by (pod) (rabbitmq_disk_space_available_bytes) / 2^30",
  },
  OVN: {
    Answers: "min by (server) (min_over_time(ovn_database_up[$window]))",
    Leads: "max by (server) (ovn_database_leader)",
    Rows: "max by (table) (ovn_table_rows)",
  },
  Backups: {
    "Hours since the last success": `(time() - max by (cronjob) (kube_cronjob_status_last_successful_time${backups} or kube_cronjob_created${backups})) / 3600`,
    "Hours until the next run": `(max by (cronjob) (kube_cronjob_next_schedule_time${backups}) - time()) / 3600`,
  },
  Kubernetes: {
    "Nodes ready": 'min by (node) (kube_node_status_condition{condition="Ready", status="true"})',
    "Replicas as a share of the autoscaler's maximum":
      "max by (horizontalpodautoscaler) (kube_horizontalpodautoscaler_status_current_replicas / kube_horizontalpodautoscaler_spec_max_replicas)",
    "Volume usage ratio": volumeUsage,
    "Container restarts":
      "sum by (namespace) (max without (instance) (increase(kube_pod_container_status_restarts_total[$window])))",
  },
};

/** The page that Prometheus serves at /user/. It loads nothing from elsewhere. */
export function dashboardFiles({ namespace }: MonitoringArgs): KubeObject {
  const files = [
    join(__dirname, "dashboard", "index.html"),
    join(__dirname, "dashboard", "page.js"),
    require.resolve("uplot/dist/uPlot.iife.min.js"),
    require.resolve("uplot/dist/uPlot.min.css"),
  ];
  return {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: metadataOf("dashboards", namespace),
    data: {
      ...Object.fromEntries(files.map((file) => [basename(file), readFileSync(file, "utf8")])),
      "dashboards.json": JSON.stringify(dashboards, undefined, 2),
    },
  };
}
