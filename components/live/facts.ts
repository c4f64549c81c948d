import { type Kubectl, list, namespace } from "../../lib/kube/client";
import { type CronJob, type KubeObject, ours, type Pod } from "../../lib/kube/objects";
import { certManagerApi, readCertManagers, readIssuers, readPendingCertificates } from "./cert-manager";
import {
  imagesIn,
  type OvnReplica,
  ovnReplicasIn,
  readPods,
  readServers,
  readShippedRelease,
  readWorkloads,
} from "./cloud";
import {
  mayManage,
  readApis,
  readApiServiceIp,
  readClusterDomains,
  readPrometheusOperator,
  readVersion,
} from "./cluster";
import {
  gatewayApi,
  readGatewayClasses,
  readServedSecrets,
  readSiteGateway,
  type SiteGateway,
} from "./gateway";
import { allMigrations, isMigration, type Migration, readRecordedMigrations } from "./migrations";
import { type NetworkPlugin, networkPluginOf, readKubeOvnControllers } from "./network-plugin";
import { readSecrets, type Secrets } from "./secrets";

/** What is true of a cluster, and of the cloud on it. */
export interface Facts {
  /** For a check that has a question of its own. */
  kubectl: Kubectl;

  /** As `kubectl version` has it: 1.33. */
  version: { major: number; minor: number };
  /** Groups of the API, such as `metrics.k8s.io`. */
  apis: string[];
  /** Whether we may create CRDs and roles, as only a cluster administrator may. */
  mayManage: boolean;
  nodes: KubeObject[];
  /** The DNS domains that the cluster serves, the kubelet's first; none where it does not tell. */
  domains: string[];
  /** ClusterIP of the Service `kubernetes`; empty where it is hidden. */
  apiServiceIp: string;
  /** The cluster's network plugin, if that runs Open vSwitch. */
  networkPlugin: NetworkPlugin | undefined;
  storageClasses: KubeObject[];
  /** PersistentVolumes. */
  volumes: KubeObject[];
  /** Whose CRDs of the Prometheus operator the cluster has, if any. */
  prometheusOperator: "ours" | "another" | undefined;

  /** Names of the GatewayClasses. */
  gatewayClasses: string[];
  siteGateway: SiteGateway | undefined;
  /** The Secrets whose certificates the cloud's own Gateway serves. */
  servedSecrets: string[];
  /** Namespaces in which cert-manager runs. */
  certManagers: string[];
  /** ClusterIssuers, and the Issuers of the cloud's namespace. Undefined without cert-manager. */
  issuers: KubeObject[] | undefined;
  /** The certificates in the cloud's namespace, as PEM, by the names of their Secrets. */
  certificates: Record<string, string>;
  /** The certificates that cert-manager has not issued yet, with what it says about them. */
  pendingCertificates: Record<string, string>;

  /** The release that this project's stack files set at the cloud's last update. */
  shippedRelease: string | undefined;
  /** The cloud's PersistentVolumeClaims. A cloud without any is new. */
  claims: KubeObject[];
  secrets: Secrets;
  /** Deployments and StatefulSets in the cloud's namespaces, with their managed fields, as are the next two. */
  workloads: KubeObject[];
  /** Those in the namespace of the services. */
  daemonSets: KubeObject[];
  /** MariaDBs and RabbitmqClusters. */
  servers: KubeObject[];
  jobs: KubeObject[];
  cronJobs: CronJob[];
  /** The Roles of the cloud's pods, each named after its ServiceAccount. */
  roles: KubeObject[];
  pods: Pod[];
  /** The images that the cloud's pods run. */
  images: string[];
  ovnReplicas: OvnReplica[];
  recordedMigrations: Migration[];
  /** Also those that have not finished. */
  migrations: Migration[];
}

export type Live = { [Name in keyof Facts]: () => Promise<Facts[Name]> };

/** Reads each fact once, when it is first asked for. */
export function liveCloud(kubectl: Kubectl): Live {
  const ifServed = async <Value>(group: string, read: (kubectl: Kubectl) => Promise<Value>) =>
    (await live.apis()).includes(group) ? read(kubectl) : undefined;
  const allDaemonSets = lazy(() => list(kubectl, "daemonsets", "--all-namespaces", "--show-managed-fields"));
  const secrets = lazy(() => readSecrets(kubectl));
  const live: Live = {
    kubectl: async () => kubectl,

    version: lazy(() => readVersion(kubectl)),
    apis: lazy(() => readApis(kubectl)),
    mayManage: lazy(() => mayManage(kubectl)),
    nodes: lazy(() => list(kubectl, "nodes")),
    domains: lazy(() => readClusterDomains(kubectl, live.nodes())),
    apiServiceIp: lazy(() => readApiServiceIp(kubectl)),
    networkPlugin: lazy(async () => {
      const [apis, nodes, daemonSets] = await Promise.all([live.apis(), live.nodes(), allDaemonSets()]);
      const kubeOvnControllers = (await ifServed("kubeovn.io", readKubeOvnControllers)) ?? [];
      return networkPluginOf({ apis, nodes, daemonSets, kubeOvnControllers });
    }),
    storageClasses: lazy(() => list(kubectl, "storageclasses")),
    volumes: lazy(() => list(kubectl, "persistentvolumes")),
    prometheusOperator: lazy(() => ifServed("monitoring.coreos.com", readPrometheusOperator)),

    gatewayClasses: lazy(async () => (await ifServed(gatewayApi, readGatewayClasses)) ?? []),
    siteGateway: lazy(() => ifServed(gatewayApi, readSiteGateway)),
    servedSecrets: lazy(async () => (await ifServed(gatewayApi, readServedSecrets)) ?? []),
    certManagers: lazy(async () => (await ifServed(certManagerApi, readCertManagers)) ?? []),
    issuers: lazy(() => ifServed(certManagerApi, readIssuers)),
    certificates: async () => (await secrets()).certificates,
    pendingCertificates: lazy(async () => (await ifServed(certManagerApi, readPendingCertificates)) ?? {}),

    shippedRelease: lazy(() => readShippedRelease(kubectl)),
    claims: lazy(() => list(kubectl, "persistentvolumeclaims")),
    secrets: async () => (await secrets()).keys,
    workloads: lazy(() => readWorkloads(kubectl)),
    daemonSets: async () =>
      (await allDaemonSets()).filter(({ metadata }) => metadata.namespace === namespace),
    servers: lazy(() => readServers(kubectl)),
    jobs: lazy(() => list(kubectl, "jobs", ours)),
    cronJobs: lazy(() => list(kubectl, "cronjobs", ours, "--show-managed-fields")),
    roles: lazy(() => list(kubectl, "roles", ours)),
    pods: lazy(() => readPods(kubectl)),
    images: async () => imagesIn(await live.pods()),
    ovnReplicas: async () => ovnReplicasIn(await live.pods()),
    recordedMigrations: lazy(() => readRecordedMigrations(kubectl)),
    migrations: async () => {
      const [recorded, jobs, workloads] = await Promise.all([
        live.recordedMigrations(),
        live.jobs(),
        live.workloads(),
      ]);
      return allMigrations(recorded, jobs.filter(isMigration), workloads);
    },
  };
  return live;
}

function lazy<Value>(read: () => Promise<Value>): () => Promise<Value> {
  let value: Promise<Value> | undefined;
  return () => (value ??= read());
}
