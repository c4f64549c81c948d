import { existsSync, lstatSync, mkdirSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Node } from "../node/node";
import { bin } from "../paths";
import { buildGo, builtPath, type GoProgram } from "./go";
import { obtain } from "./obtain";
import { etcdRelease, helmRelease, kubernetesRelease } from "./releases";

const version = "k8s.io/component-base/version";

/** Kubernetes and etcd. Charts ask the server for its version. */
const kube: GoProgram = {
  name: "kube",
  module: "local/go/kubernetes",
  package: "./kube",
  variables: {
    [`${version}.gitVersion`]: "v1.36.4",
    [`${version}.gitMajor`]: "1",
    [`${version}.gitMinor`]: "36",
    [`${version}.gitTreeState`]: "clean",
  },
};

/** metrics-server, the volume provisioner and the load balancer. */
const addons: GoProgram = { name: "addons", module: "local/go/kubernetes", package: "./addons" };

const coredns: GoProgram = { name: "coredns", module: "local/go/kubernetes", package: "./coredns" };
const networkPolicy: GoProgram = { name: "network-policy", module: "local/go/network-policy", package: "." };
const pause: GoProgram = { name: "pause", module: "local/go/kubernetes", package: "./pause" };

/** Without these it takes itself for a development version, and the cluster for Kubernetes 1.20. */
const helm: GoProgram = {
  name: "helm",
  module: "local/go/helm",
  package: "helm.sh/helm/v3/cmd/helm",
  variables: {
    "helm.sh/helm/v3/internal/version.version": "v3.20.2",
    "helm.sh/helm/v3/pkg/chartutil.k8sVersionMajor": "1",
    "helm.sh/helm/v3/pkg/chartutil.k8sVersionMinor": "36",
  },
};

/** Downloads or builds helm, or finds it in the cache; returns its path. */
export const buildHelm = (): Promise<string> => obtain("helm", helmRelease, helm);

/** The S3 gateway of Versity. */
export const objectStore: GoProgram = {
  name: "object-store",
  module: "local/go/object-store",
  package: "github.com/versity/versitygw/cmd/versitygw",
};

/** Whether the largest part of the tools is there already. */
export const toolsAreBuilt = (): boolean => existsSync(builtPath(addons));

/** Builds what the nodes and their user need, one after the other: each build takes all cores. */
export async function installTools(nodes: Node[]): Promise<void> {
  for (const release of [kubernetesRelease, etcdRelease])
    for (const name of release.files) link(name, await obtain(name, release, kube));
  for (const name of ["metrics-server", "volume-provisioner", "load-balancer"])
    link(name, await buildGo(addons));
  link("coredns", await buildGo(coredns));
  link(networkPolicy.name, await buildGo(networkPolicy));
  link("helm", await buildHelm());
  if (nodes.some(({ isolated }) => isolated)) link(objectStore.name, await buildGo(objectStore));
}

/** Static executables that become images; `pause` holds the namespaces of isolated nodes as well. */
const imagePrograms = {
  mariadbOperator: {
    name: "mariadb-operator",
    module: "local/go/mariadb-operator",
    package: "github.com/mariadb-operator/mariadb-operator/v25/cmd/controller",
  },
  rabbitmqClusterOperator: {
    name: "rabbitmq-cluster-operator",
    module: "local/go/kubernetes",
    package: "github.com/rabbitmq/cluster-operator/v2/cmd",
  },
  messagingTopologyOperator: {
    name: "messaging-topology-operator",
    module: "local/go/kubernetes",
    package: "github.com/rabbitmq/messaging-topology-operator/cmd",
  },
  envoyGateway: {
    name: "envoy-gateway",
    module: "local/go/gateway",
    package: "github.com/envoyproxy/gateway/cmd/envoy-gateway",
  },
  certManager: { name: "cert-manager", module: "local/go/gateway", package: "./cert-manager" },
  prometheusOperator: {
    name: "prometheus-operator",
    module: "local/go/monitoring",
    package: "github.com/prometheus-operator/prometheus-operator/cmd/operator",
  },
  prometheusConfigReloader: {
    name: "prometheus-config-reloader",
    module: "local/go/monitoring",
    package: "github.com/prometheus-operator/prometheus-operator/cmd/prometheus-config-reloader",
  },
  kubeStateMetrics: {
    name: "kube-state-metrics",
    module: "local/go/monitoring",
    package: "k8s.io/kube-state-metrics/v2",
  },
  pause,
} satisfies Record<string, GoProgram>;

export type ImageProgram = keyof typeof imagePrograms;

/** Builds the program of an image, or finds it in the cache; returns its path. */
export async function buildImageProgram(name: ImageProgram): Promise<string> {
  const path = await buildGo(imagePrograms[name]);
  if (name === "pause") link("pause", path);
  return path;
}

/** Puts an executable of the cache on the PATH of this checkout. */
export function link(name: string, target: string): void {
  const path = join(bin, name);
  if (existsSync(path) && lstatSync(path).isSymbolicLink() && readlinkSync(path) === target) return;
  mkdirSync(bin, { recursive: true });
  rmSync(path, { force: true });
  symlinkSync(target, path);
}
