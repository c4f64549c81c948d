import type { KubeObject } from "../chart";
import type { MonitoringArgs } from "./monitoring";
import { customResource } from "./objects";
import { openstackAlerts } from "./openstack-alerts";
import { volumeUsage } from "./volumes";

export interface Alert {
  /** PromQL. Each exporter runs several times, so what it says of Kubernetes is aggregated. */
  expr: string;
  /** How long the expression must hold before the alert fires. */
  seconds: number;
  /** Critical: users notice it now. */
  severity: "critical" | "warning" | "none";
  /** `{name}` stands for the value of a label. */
  summary: string;
  remedy: string;
}

/** Seconds that a new pod or workload may take to pull its image and start. */
const startup = 600;

/** Not 501, by which a service says what its driver cannot do. */
export const failedRequests = 'envoy_cluster_upstream_rq{envoy_response_code=~"429|50[0234]"}';

const withoutPods = (kind: string, wanted: string): string =>
  `label_replace(kube_${kind}_status_replicas_ready == 0 and kube_${kind}_${wanted} > 0
    and time() - kube_${kind}_created > ${startup} unless kube_${kind}_deletion_timestamp,
    "workload", "$1", "${kind}", "(.*)")`;

/** Compute groups and gateway nodes have DaemonSets of their own, which may leave the default one no node. */
const isReplaced = (daemonSet: string, others: string): string =>
  `(kube_daemonset_status_desired_number_scheduled{daemonset="${daemonSet}"} == 0
    and on () kube_daemonset_status_number_ready{daemonset=~"${others}"} > 0)`;

const lastSchedule = "kube_cronjob_status_last_schedule_time";
const lastSuccess = "(kube_cronjob_status_last_successful_time or kube_cronjob_created)";

/** test/drills/8-alerts.test.ts requires a fault for each. */
export const alerts = (brokers: number) =>
  ({
    ApiDown: {
      expr: 'probe_success{job="api"} == 0',
      seconds: 60,
      severity: "critical",
      summary: "{service} does not respond",
      remedy: "kubectl get pods -n openstack -l app.kubernetes.io/name={service}",
    },
    ApiErrors: {
      expr: `sum by (service) (increase(${failedRequests}[1m])) > 3
        > 0.2 * sum by (service) (increase(envoy_cluster_upstream_rq[1m]))`,
      seconds: 60,
      severity: "critical",
      summary: "{service} fails more than a fifth of its requests",
      remedy: "kubectl logs -n openstack -l app.kubernetes.io/name={service}",
    },
    DatabaseServerDown: {
      expr: "mysql_up == 0 or (mysql_global_status_wsrep_ready == 0 and mysql_global_variables_wsrep_on == 1)",
      seconds: 60,
      severity: "critical",
      summary: "{server} refuses connections, or has left the Galera cluster",
      remedy: "kubectl logs -n openstack {server}; docs/operate/database.md",
    },
    DatabaseConnectionsHigh: {
      expr: "mysql_global_status_threads_connected > 0.85 * mysql_global_variables_max_connections",
      seconds: 30,
      severity: "warning",
      summary: "{server} has more than 85 % of its connections in use",
      remedy: "raise genestack:database.maxConnections",
    },
    QueueBrokerDown: {
      expr: `(sum(up{job="queue"}) or vector(0)) < ${brokers}`,
      seconds: 60,
      severity: "critical",
      summary: "A RabbitMQ node does not respond",
      remedy: "kubectl get pods -n openstack -l app.kubernetes.io/component=rabbitmq",
    },
    QueueBlocksPublishers: {
      expr: "rabbitmq_alarms_free_disk_space_watermark + rabbitmq_alarms_memory_used_watermark > 0",
      seconds: 20,
      severity: "critical",
      summary: "{pod} has a disk or memory alarm, and blocks all publishers",
      remedy: "raise genestack:queue.storage.size or genestack:queue.memory",
    },
    OvnDatabaseDown: {
      expr: "ovn_database_up == 0",
      seconds: 60,
      severity: "critical",
      summary: "{server} does not respond, or has left its OVN database cluster",
      remedy: "kubectl logs -n openstack {server}",
    },
    NodeDown: {
      expr: 'min by (node) (kube_node_status_condition{condition="Ready", status="true"}) == 0',
      seconds: 10,
      severity: "critical",
      summary: "Node {node} is not ready",
      remedy: "kubectl describe node {node}",
    },
    WorkloadDown: {
      expr: `max by (namespace, workload) (${withoutPods("deployment", "spec_replicas")}
        or ${withoutPods("statefulset", "replicas")})`,
      seconds: 60,
      severity: "critical",
      summary: "No pod of {workload} is ready",
      remedy: "kubectl describe pods -n {namespace} {workload}",
    },
    PodNotReady: {
      expr: `max by (namespace, pod) (kube_pod_status_ready{condition="true"} or 0 * kube_pod_created) == 0
        and on (namespace, pod) time() - kube_pod_created > ${startup}
        and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running"} == 1
        unless on (namespace, pod) (kube_pod_deletion_timestamp or kube_pod_owner{owner_kind="Job"})`,
      seconds: 40,
      severity: "warning",
      summary: "{pod} is not ready",
      remedy: "kubectl describe pod -n {namespace} {pod}",
    },
    CronJobFailed: {
      // The next run may start as soon as one has failed. One that hangs or cannot start prevents all later ones.
      expr: `max by (cronjob) (
        ${lastSchedule} > ${lastSuccess} and kube_cronjob_status_active == 0
        or min_over_time(${lastSchedule}[15m]) > ${lastSuccess} and changes(${lastSchedule}[15m]) > 0
        or time() - ${lastSchedule} > 6 * 3600 and kube_cronjob_status_active > 0)`,
      seconds: 10,
      severity: "warning",
      summary: "The last run of {cronjob} failed, or has not ended in six hours",
      remedy: "read the log of its pod; then: kubectl create job -n openstack --from=cronjob/{cronjob} NAME",
    },
    RestorePointOverdue: {
      expr: `max(kube_cronjob_spec_suspend{cronjob="backup-points"} == 1
        or time() - kube_cronjob_next_schedule_time{cronjob="backup-points"} > 3600)`,
      seconds: 60,
      severity: "warning",
      summary: "Backups are suspended or more than an hour late",
      remedy: "kubectl describe cronjob -n openstack backup-points",
    },
    ExporterDown: {
      expr: `max by (job) (up{job=~"api|database|gateway|kubernetes|openstack|ovn|volumes"}) == 0 or absent(up{job="kubernetes"})
        or max by (job, service) (openstack_query_success) == 0`,
      seconds: 60,
      severity: "warning",
      summary: "Metrics of {job} are missing, so its alerts cannot fire",
      remedy: "kubectl logs -n openstack -l app.kubernetes.io/name=exporters --prefix",
    },
    ...openstackAlerts,
    Watchdog: {
      expr: "vector(1)",
      seconds: 0,
      severity: "none",
      summary: "Alerting works. This alert always fires",
      remedy: "route it to a dead man's switch",
    },
    PublicEndpointDown: {
      expr: 'probe_success{job="public"} == 0',
      seconds: 60,
      severity: "critical",
      summary: "https://{service} does not respond to the cluster's pods",
      remedy: "kubectl get gateways,httproutes -n openstack",
    },
    CertificateExpiring: {
      expr: `min by (service) (probe_ssl_earliest_cert_expiry or envoy_cluster_ssl_certificate_expiration_unix_time_seconds)
        - time() < 14 * 86400`,
      seconds: 30,
      severity: "warning",
      summary: "The certificate of {service} expires in less than 14 days",
      remedy: "kubectl describe certificates -n openstack; docs/configure/tls.md",
    },
    VolumeFillingUp: {
      // Prometheus fills 80 % of its volume's size by design, which is 86 % of what ext4 leaves to users.
      expr: `${volumeUsage} > 0.95 or ${volumeUsage} > 0.85 unless on (persistentvolumeclaim)
        kubelet_volume_stats_used_bytes{persistentvolumeclaim=~"data-prometheus-.+"}`,
      // The kubelet measures only every one to two minutes.
      seconds: 0,
      severity: "warning",
      summary: "The volume {persistentvolumeclaim} is more than 85 % full",
      remedy: "expand it; docs/configure/storage.md",
    },
    DaemonSetWithoutPods: {
      expr: `max by (namespace, daemonset) (kube_daemonset_status_number_ready == 0
        and time() - kube_daemonset_created > ${startup}
        unless ${isReplaced("nova-compute", "nova-compute-.+")}
        unless ${isReplaced("ovn-controller", "ovn-gateway")})`,
      seconds: 60,
      severity: "critical",
      summary: "No pod of {daemonset} is ready, or no node matches its selector",
      remedy: "kubectl describe daemonset -n {namespace} {daemonset}",
    },
    OvnNorthdStalled: {
      expr: "max(ovn_northd_lag) > 0",
      seconds: 30,
      severity: "critical",
      summary: "ovn-northd does not pass network changes on to the nodes",
      remedy: "kubectl logs -n openstack deployment/ovn-northd",
    },
  }) satisfies Record<string, Alert>;

const template = (text: string): string => text.replaceAll(/\{(\w+)\}/g, "{{ $$labels.$1 }}");

export function alertRules({
  namespace,
  queue,
  runbookUrl = "docs/recover/troubleshooting.md",
}: MonitoringArgs): KubeObject {
  const rules = Object.entries(alerts(queue.replicas)).map(
    ([alert, { expr, seconds, severity, summary, remedy }]) => ({
      alert,
      expr: expr.replaceAll(/\s+/g, " "),
      for: `${seconds}s`,
      labels: { severity },
      annotations: {
        summary: template(summary),
        remedy: template(remedy),
        runbook_url: `${runbookUrl}#${alert.toLowerCase()}`,
      },
    }),
  );
  return customResource("PrometheusRule", "alerts", namespace, { groups: [{ name: "cloud", rules }] });
}
