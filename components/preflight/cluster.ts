import { type Kubectl, kubectlWith } from "../../lib/kubectl";
import type { Settings } from "../../settings/schema";
import { readUnfinishedRestore, type UnfinishedRestore } from "../backup/unfinished";
import type { KubeObject } from "../chart";
import { namespacesOf, shippedReleaseAnnotation } from "../infrastructure/namespace";
import { keyringFindings } from "./ceph";
import { readClusterDomains } from "./domain";
import { readApiServiceIp } from "./ip-family";
import type { Finding } from "./finding";
import { instanceDiskFindings } from "./instance-disks";
import { namesIssuer } from "./issuers";
import { type NetworkPlugin, networkPluginOf } from "./network-plugin";
import { type OvnReplica, readOvnReplicas } from "./ovn";
import { customItems, items, json } from "./read";
import { readSecrets, type Secrets } from "./secrets";
import { readSiteGateway, type SiteGateway, usesSiteGateway } from "./site-gateway";
import { isMigration, type Migration, migrationsOf, withDeletedMigrations } from "./tables";

/** What there is on a cluster before anything is applied to it. */
export interface Cluster {
  /** As `kubectl version` has it: 1.33. */
  version: { major: number; minor: number };
  nodes: KubeObject[];
  /** DNS domains that the cluster serves, the kubelet's first; none where it does not tell. */
  domains?: string[];
  /** ClusterIP of the Service `kubernetes`; empty where it is hidden. */
  apiServiceIp?: string;
  /** Its network plugin, if that runs Open vSwitch. */
  networkPlugin?: NetworkPlugin;
  /** PersistentVolumes; read only where the control plane has labels. */
  volumes?: KubeObject[];
  storageClasses: KubeObject[];
  /** Volumes that the cloud has already. */
  claims: KubeObject[];
  /** Images that the cloud's pods run already. */
  images: string[];
  /** Groups of the API, such as `metrics.k8s.io`. */
  apis: string[];
  /** Names of the classes that Gateways may have. */
  gatewayClasses: string[];
  /** Read only if the stack uses the cluster's own Gateway API. */
  siteGateway?: SiteGateway;
  /** Namespaces in which cert-manager runs. */
  certManagers: string[];
  /** ClusterIssuers, and the Issuers of the cloud's namespace; read only if a setting names one. */
  issuers?: KubeObject[];
  /** The Secrets whose certificates the cloud's own Gateway serves now. */
  servedSecrets?: string[];
  /** Whose definitions of the Prometheus operator it has, if any. */
  prometheusOperator?: "ours" | "another";
  /** Certificates in the cloud's namespace, as PEM, by the names of their Secrets. */
  certificates: Record<string, string>;
  /** Names of the certificates that cert-manager was asked for and has not got, with what it says about them. */
  pendingCertificates: Record<string, string>;
  secrets: Secrets;
  migrations: Migration[];
  /** The release that this project's stack files set at the cloud's last update. */
  shippedRelease?: string;
  /** Those in the namespace of the services. */
  daemonSets?: KubeObject[];
  /** Deployments and StatefulSets in all namespaces of the cloud. */
  workloads?: KubeObject[];
  /** MariaDBs and RabbitmqClusters. */
  servers?: KubeObject[];
  /** All Jobs of the cloud. */
  jobs?: KubeObject[];
  /** The Roles of the cloud's pods, each named after its ServiceAccount. */
  roles?: KubeObject[];
  ovnReplicas?: OvnReplica[];
  /** Problems with `genestack:ceph`. They are found while reading, so that no keyring is kept. */
  ceph?: Finding[];
  unfinishedRestore?: UnfinishedRestore;
  /** Whether we may make definitions and roles, as only an administrator of the cluster may. */
  mayManage: boolean;
}

const ours = ["--namespace=openstack", "--selector=app.kubernetes.io/part-of=genestack"];

/**
 * Reads the current cluster with kubectl, which knows every way to log in to one; certificates and keys where the settings ask
 * for them.
 */
export async function readCluster(settings: Settings, kubectl: Kubectl = kubectlWith()): Promise<Cluster> {
  const { gateway, monitoring, nodes: roles } = settings;
  const [version, apis] = await Promise.all([
    json(kubectl, "get", "--raw=/version") as Promise<{ major: string; minor: string }>,
    json(kubectl, "get", "--raw=/apis").then(groupsIn),
  ]);
  const namespaces = namespacesOf({ monitoring });
  const readNodes = items(kubectl, "nodes");
  const [
    nodes,
    domains,
    apiServiceIp,
    daemonSets,
    workloads,
    servers,
    kubeOvnControllers,
    volumes,
    storageClasses,
    claims,
    images,
    classes,
    siteGateway,
    certManagers,
    issuers,
    servedSecrets,
    certificates,
    pending,
    secrets,
    jobs,
    podRoles,
    ovnReplicas,
    prometheusOperator,
    [namespace],
    unfinishedRestore,
    may,
  ] = await Promise.all([
    readNodes,
    readClusterDomains(kubectl, readNodes),
    readApiServiceIp(kubectl),
    items(kubectl, "daemonsets", "--all-namespaces", "--show-managed-fields"),
    Promise.all(
      namespaces.map((name) =>
        items(kubectl, "deployments,statefulsets", `--namespace=${name}`, "--show-managed-fields"),
      ),
    ),
    readServers(kubectl, apis),
    apis.includes("kubeovn.io")
      ? items(
          kubectl,
          "deployments",
          "--all-namespaces",
          "--field-selector=metadata.name=kube-ovn-controller",
        )
      : [],
    roles.controlPlane.labels ? items(kubectl, "persistentvolumes") : [],
    items(kubectl, "storageclasses"),
    items(kubectl, "persistentvolumeclaims", "--namespace=openstack"),
    Promise.all(namespaces.map((namespace) => imagesIn(kubectl, namespace))),
    apis.includes("gateway.networking.k8s.io") ? customItems(kubectl, "gatewayclasses") : [],
    apis.includes("gateway.networking.k8s.io") && usesSiteGateway(settings)
      ? readSiteGateway(kubectl)
      : undefined,
    apis.includes("cert-manager.io")
      ? items(kubectl, "deployments", "--all-namespaces", `--selector=${certManager}`)
      : [],
    apis.includes("cert-manager.io") && namesIssuer(settings)
      ? customItems(
          kubectl,
          "clusterissuers.cert-manager.io,issuers.cert-manager.io",
          "--namespace=openstack",
        )
      : undefined,
    apis.includes("gateway.networking.k8s.io") && gateway ? readServedSecrets(kubectl) : undefined,
    gateway ? readCertificates(kubectl) : {},
    apis.includes("cert-manager.io") ? readPending(kubectl) : {},
    readSecrets(settings, kubectl),
    items(kubectl, "jobs", ...ours),
    items(kubectl, "roles", ...ours),
    readOvnReplicas(kubectl),
    monitoring.enabled && apis.includes("monitoring.coreos.com")
      ? readPrometheusOperator(kubectl)
      : undefined,
    items(kubectl, "namespaces", "--field-selector=metadata.name=openstack"),
    readUnfinishedRestore(kubectl),
    // It exits with 1 for a "no".
    kubectl("auth", "can-i", "*", "*", "--all-namespaces").catch(() => "no"),
  ]);
  return {
    // Some providers add a plus sign.
    version: { major: parseInt(version.major), minor: parseInt(version.minor) },
    ...{ nodes, storageClasses, claims },
    domains,
    apiServiceIp,
    networkPlugin: networkPluginOf({ apis, nodes, daemonSets, kubeOvnControllers }),
    volumes,
    images: images.flat(),
    apis,
    gatewayClasses: classes.map(({ metadata }) => metadata.name),
    siteGateway,
    certManagers: certManagers.map(({ metadata }) => metadata.namespace ?? ""),
    issuers,
    servedSecrets,
    certificates,
    pendingCertificates: pending,
    secrets,
    migrations: withDeletedMigrations(migrationsOf(jobs.filter(isMigration)), workloads.flat()),
    shippedRelease: namespace?.metadata.annotations?.[shippedReleaseAnnotation],
    daemonSets: daemonSets.filter(({ metadata }) => metadata.namespace === "openstack"),
    workloads: workloads.flat(),
    servers,
    jobs,
    roles: podRoles,
    ceph: [
      ...(await keyringFindings(settings, kubectl)),
      ...(await instanceDiskFindings(settings, daemonSets, kubectl)),
    ],
    ovnReplicas,
    prometheusOperator,
    unfinishedRestore,
    mayManage: may.trim() === "yes",
  };
}

/** Labels of its controller: deploy/charts/cert-manager/templates/deployment.yaml in its source. */
const certManager = "app.kubernetes.io/name=cert-manager,app.kubernetes.io/component=controller";

const groupsIn = (answer: unknown) =>
  (answer as { groups: { name: string }[] }).groups.map(({ name }) => name);

async function readServers(kubectl: Kubectl, apis: string[]): Promise<KubeObject[]> {
  const kinds = Object.entries({ "k8s.mariadb.com": "mariadbs", "rabbitmq.com": "rabbitmqclusters" });
  const lists = kinds
    .filter(([group]) => apis.includes(group))
    .map(([group, plural]) =>
      customItems(kubectl, `${plural}.${group}`, "--namespace=openstack", "--show-managed-fields"),
    );
  return (await Promise.all(lists)).flat();
}

async function readPrometheusOperator(kubectl: Kubectl): Promise<Cluster["prometheusOperator"]> {
  const found = await kubectl(
    ...["get", "crd", "prometheuses.monitoring.coreos.com", "--ignore-not-found"],
    "--output=jsonpath=of {.metadata.labels.app\\.kubernetes\\.io/part-of}",
  );
  if (found === "") return undefined;
  return found === "of genestack" ? "ours" : "another";
}

async function readServedSecrets(kubectl: Kubectl): Promise<string[]> {
  const gateways = await customItems(kubectl, "gateways.gateway.networking.k8s.io", ...ours);
  const listeners: { tls?: { certificateRefs?: { name: string }[] } }[] = gateways.flatMap(
    ({ spec }) => spec.listeners,
  );
  return listeners.flatMap(({ tls }) => tls?.certificateRefs ?? []).map(({ name }) => name);
}

/** Their keys stay where they are. */
async function readCertificates(kubectl: Kubectl): Promise<Record<string, string>> {
  const lines = await kubectl(
    ...["get", "secrets", "--namespace=openstack", "--field-selector=type=kubernetes.io/tls"],
    '--output=jsonpath={range .items[*]}{.metadata.name} {.data.tls\\.crt}{"\\n"}{end}',
  );
  const found = lines.split("\n").flatMap((line) => {
    const [name, certificate] = line.split(" ");
    return name && certificate ? [[name, Buffer.from(certificate, "base64").toString()]] : [];
  });
  return Object.fromEntries(found) as Record<string, string>;
}

async function readPending(kubectl: Kubectl): Promise<Record<string, string>> {
  const [certificates, challenges] = await Promise.all([
    customItems(kubectl, "certificates.cert-manager.io", "--namespace=openstack"),
    customItems(kubectl, "challenges.acme.cert-manager.io", "--namespace=openstack"),
  ]);
  return pendingCertificates(certificates, challenges);
}

/** What an authority is still to see of a name says more than the certificate that waits for it. */
export function pendingCertificates(
  certificates: KubeObject[],
  challenges: KubeObject[],
): Record<string, string> {
  const unseen = challenges.find(({ status }) => status?.state !== "valid" && status?.reason);
  const pending = certificates.flatMap(({ metadata, spec, status }) => {
    const conditions: { type: string; status: string; message: string }[] = status?.conditions ?? [];
    if (conditions.some(({ type, status }) => type === "Ready" && status === "True")) return [];
    const names: string[] = spec.dnsNames ?? [];
    const failed = conditions.find(({ type, status }) => type === "Issuing" && status === "False");
    const reason = names.includes(unseen?.spec.dnsName)
      ? `${unseen!.spec.dnsName}: ${unseen!.status.reason}`
      : (failed ?? conditions[0])?.message;
    return [[metadata.name, reason ?? "cert-manager has not started on it"]];
  });
  return Object.fromEntries(pending) as Record<string, string>;
}

/** Pods are many, and long. */
const imagesIn = async (kubectl: Kubectl, namespace: string): Promise<string[]> =>
  (
    await kubectl(
      ...["get", "pods", `--namespace=${namespace}`, "--field-selector=status.phase=Running"],
      "--output=jsonpath={.items[*].spec.containers[*].image}",
    )
  ).split(" ");
