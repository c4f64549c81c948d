import { stringify } from "yaml";
import type { DatabaseAccount } from "../infrastructure";
import { identityVolume, ovnIdentity, ovnPorts } from "../openstack/ovn/access";
import { envoy } from "../service/egress";
import { programs, programText, pythonCommand } from "../service/program";
import { type ServiceValues, values, type WorkloadValues } from "../service/values";
import type { MonitoringArgs } from "./monitoring";
import { openstackExporter, openstackExporterPort } from "./openstack-exporter";

export const exporterPorts = {
  api: 9115,
  database: 9104,
  ovn: 9476,
  kubernetes: 8080,
  openstack: openstackExporterPort,
};

/** Where pods reach the services that answer requests. */
export const apiUrls = ({ services }: MonitoringArgs): string[] =>
  services.filter(({ publicUrl }) => publicUrl !== "").map(({ internalUrl }) => internalUrl);

/** The gateway has one certificate for all hostnames, so Keystone's stands for them. */
export const publicTlsUrls = ({ services }: MonitoringArgs): string[] =>
  services
    .filter(({ service, publicUrl }) => service === "keystone" && publicUrl.startsWith("https:"))
    .map(({ publicUrl }) => publicUrl);

const configuration = "/etc/exporter";
const authority = "/etc/authority";

/** The values of charts/openstack-service for what turns the state of a cloud into metrics. */
export function exporterValues(args: MonitoringArgs, account: DatabaseAccount): ServiceValues {
  const { database, neutron, replicas } = args;
  const openstack = openstackExporter(args, account);
  const workloads = {
    api: blackboxExporter(args),
    database: mysqldExporter(args, account),
    kubernetes: kubeStateMetrics(args),
    ...(openstack && { openstack: openstack.workload }),
    ...(neutron ? { ovn: ovnExporter(neutron.image) } : {}),
  };
  const ports = new Set([
    database.port,
    ...apiUrls(args).map((url) => Number(new URL(url).port)),
    ...(neutron ? [ovnPorts.nb.clients, ovnPorts.sb.clients] : []),
    account.readerPort ?? database.port,
  ]);
  return values.parse({
    service: "exporters",
    image: args.images.blackboxExporter,
    files: {
      "blackbox.yaml": blackboxModules(args),
      "my.cnf": `[client]\nuser = ${account.user}\nssl-ca = ${authority}/ca.crt\n`,
      "ovn_exporter.py": programText("ovn_exporter.py"),
      ...openstack?.files,
    },
    defaultResources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "512Mi" } },
    workloads: Object.fromEntries(
      // With `clients` the port is closed, and access.ts opens it for Prometheus.
      Object.entries(workloads).map(([name, workload]) => [
        name,
        { ...workload, replicas, clients: ["exporters"] },
      ]),
    ),
    egress: [
      ...[...ports].map((port) => ({ port, namespace: database.namespace })),
      // A gateway that the stack does not manage can be in any namespace.
      ...publicTlsUrls(args).flatMap((url) => [
        { port: Number(new URL(url).port || 443) },
        { port: envoy.https },
      ]),
    ],
  });
}

const blackboxExporter = ({ internalTls }: MonitoringArgs): WorkloadValues => ({
  command: ["/bin/blackbox_exporter", `--config.file=${configuration}/blackbox.yaml`],
  port: exporterPorts.api,
  health: "/-/healthy",
  volumes: {
    configuration: { path: configuration, files: ["blackbox.yaml"] },
    ...(internalTls ? { authority: { path: authority, secret: internalTls.trust } } : {}),
  },
});

const blackboxModules = ({ internalTls }: MonitoringArgs): string =>
  stringify({
    modules: {
      // It sends no credentials, and must also read an expired certificate, or one of a private CA.
      public: {
        prober: "http",
        http: {
          valid_status_codes: [300],
          preferred_ip_protocol: "ip4",
          tls_config: { insecure_skip_verify: true },
        },
      },
      // The module of a probe that names none.
      http_2xx: {
        prober: "http",
        http: {
          // At its root a service lists its versions, leads to its log-in, asks for a token, or has nothing.
          valid_status_codes: [200, 300, 301, 302, 400, 401, 404],
          follow_redirects: false,
          preferred_ip_protocol: "ip4",
          ...(internalTls ? { tls_config: { ca_file: `${authority}/ca.crt` } } : {}),
        },
      },
    },
  });

/** Collectors that are on by default, and take privileges. */
const privileged = [
  "slave_status",
  "info_schema.innodb_cmp",
  "info_schema.innodb_cmpmem",
  "info_schema.query_response_time",
];

const mysqldExporter = ({ images, database }: MonitoringArgs, account: DatabaseAccount): WorkloadValues => ({
  image: images.mysqldExporter,
  command: [
    "/bin/mysqld_exporter",
    `--config.my-cnf=${configuration}/my.cnf`,
    ...privileged.map((collector) => `--no-collect.${collector}`),
  ],
  env: [{ name: "MYSQLD_EXPORTER_PASSWORD", secret: account.secretName, key: account.passwordKey }],
  port: exporterPorts.database,
  volumes: {
    configuration: { path: configuration, files: ["my.cnf"] },
    authority: { path: authority, secret: database.trust },
  },
});

/** By API group. No Secrets and no ConfigMaps. */
const watched = {
  "": ["nodes", "pods"],
  apps: ["daemonsets", "deployments", "statefulsets"],
  autoscaling: ["horizontalpodautoscalers"],
  batch: ["cronjobs"],
};

const kubeStateMetrics = (args: MonitoringArgs): WorkloadValues => ({
  image: args.images.kubeStateMetrics,
  command: [
    "/kube-state-metrics",
    `--resources=${Object.values(watched).flat().join()}`,
    `--namespaces=${args.database.namespace},${args.operatorNamespace},${args.namespace}`,
  ],
  port: exporterPorts.kubernetes,
  health: "/healthz",
  clusterRules: Object.entries(watched).map(([group, resources]) => ({
    apiGroups: [group],
    resources,
    verbs: ["list", "watch"],
  })),
});

/** Neutron's image has ovsdb-client. */
const ovnExporter = (image: string): WorkloadValues => ({
  image,
  command: pythonCommand("ovn_exporter.py", `${exporterPorts.ovn}`, ovnIdentity.file),
  port: exporterPorts.ovn,
  volumes: { identity: identityVolume, programs: programs("ovn_exporter.py") },
});
