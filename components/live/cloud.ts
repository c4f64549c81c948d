import { find, type Kubectl, list, namespace } from "../../lib/kube/client";
import type { KubeObject } from "../../lib/kube/objects";
import { namespacesOf, shippedReleaseAnnotation } from "../infrastructure/namespace";

/** A namespace that the cloud does not have lists nothing. */
const namespaces = namespacesOf({ monitoring: { enabled: true } }).map((name) => `--namespace=${name}`);

export async function readShippedRelease(kubectl: Kubectl): Promise<string | undefined> {
  return (await find(kubectl, "namespaces", namespace))?.metadata.annotations?.[shippedReleaseAnnotation];
}

export async function readWorkloads(kubectl: Kubectl): Promise<KubeObject[]> {
  const lists = namespaces.map((flag) =>
    list(kubectl, "deployments,statefulsets", flag, "--show-managed-fields"),
  );
  return (await Promise.all(lists)).flat();
}

/** One by one, because an interrupted update may have created only one of the CRDs. */
export async function readServers(kubectl: Kubectl): Promise<KubeObject[]> {
  const kinds = ["mariadbs.k8s.mariadb.com", "rabbitmqclusters.rabbitmq.com"];
  return (await Promise.all(kinds.map((kind) => list(kubectl, kind, "--show-managed-fields")))).flat();
}

/** Pods are many and long, so kubectl prints only the field. */
export async function readImages(kubectl: Kubectl): Promise<string[]> {
  const flags = [
    "--field-selector=status.phase=Running",
    "--output=jsonpath={.items[*].spec.containers[*].image}",
  ];
  const lists = await Promise.all(namespaces.map((flag) => kubectl(["get", "pods", flag, ...flags])));
  return lists.flatMap((text) => text.match(/\S+/g) ?? []);
}

/** A pod of one of OVN's databases. */
export interface OvnReplica {
  name: string;
  /** Empty while it is not scheduled. */
  node: string;
  isReady: boolean;
}

export async function readOvnReplicas(kubectl: Kubectl): Promise<OvnReplica[]> {
  const lines = await kubectl([
    "get",
    "pods",
    "--selector=app.kubernetes.io/name=ovn,app.kubernetes.io/component in (nb,sb)",
    '--output=jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}',
  ]);
  return [...lines.matchAll(/^(\S+) (\S*) (\S*)$/gm)].map(([, name, node, ready]) => ({
    name: name!,
    node: node!,
    isReady: ready === "True",
  }));
}
