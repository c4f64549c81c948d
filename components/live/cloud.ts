import { find, type Kubectl, list, namespace } from "../../lib/kube/client";
import { componentOf, isReady, type KubeObject, type Pod, serviceOf } from "../../lib/kube/objects";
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

export const readPods = async (kubectl: Kubectl): Promise<Pod[]> =>
  (await Promise.all(namespaces.map((flag) => list(kubectl, "pods", flag)))).flat();

export const imagesIn = (pods: Pod[]): string[] =>
  pods
    .filter(({ status }) => status?.phase === "Running")
    .flatMap(({ spec }) => spec.containers.map(({ image }) => image));

/** A pod of one of OVN's databases. */
export interface OvnReplica {
  name: string;
  /** Empty while it is not scheduled. */
  node: string;
  isReady: boolean;
}

export const ovnReplicasIn = (pods: Pod[]): OvnReplica[] =>
  pods
    .filter((pod) => serviceOf(pod) === "ovn" && ["nb", "sb"].includes(componentOf(pod) ?? ""))
    .map((pod) => ({ name: pod.metadata.name, node: pod.spec.nodeName ?? "", isReady: isReady(pod) }));
