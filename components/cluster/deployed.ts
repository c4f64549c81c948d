import type { KubeObject } from "../chart/object";

export const cloudType = "genestack:index:Cloud";

/** Name of the provider that Cloud creates unless the caller passes one. */
export const defaultProviderName = "cluster";

/** What Cloud records as its output `binding`. */
export interface Binding {
  /** UID of the namespace kube-system; undefined until an update has reached the cluster. */
  cluster?: string;
  /** URN of the provider that the caller passed; undefined for the default one. */
  provider?: string;
}

/** What the stack's state says of a cloud before this update. */
export interface Deployed {
  /** Undefined in states that were written before clusters were recorded. */
  binding?: Binding;
  /** UID of the namespace openstack, which every state has once anything was applied. */
  namespace?: string;
  /** Path that the default provider stored, in those older states. */
  kubeconfig?: string;
}

export interface StoredResource {
  type: string;
  outputs?: { binding?: Binding; kubeconfig?: unknown; metadata?: { name?: string; uid?: string } };
}

/** The cloud's Kubernetes objects, without those of the program around it. */
export const objectsIn = (resources: Record<string, StoredResource>): KubeObject[] =>
  Object.entries(resources)
    .filter(([urn, { type }]) => urn.includes(cloudType) && type.startsWith("kubernetes:"))
    .flatMap(([, { outputs }]) => (outputs?.metadata ? [outputs as KubeObject] : []));

/**
 * Undefined where the stack has no such cloud.
 *
 * @param resources by URN
 */
export function deployedIn(resources: Record<string, StoredResource>, name: string): Deployed | undefined {
  const find = (type: string, name: string): StoredResource["outputs"] => {
    const [, resource] = Object.entries(resources).find(([urn]) => urn.endsWith(`${type}::${name}`)) ?? [];
    // `pulumi stack export` omits empty outputs.
    return resource && (resource.outputs ?? {});
  };
  const cloud = find(cloudType, name);
  if (!cloud) return undefined;
  const kubeconfig = find("::pulumi:providers:kubernetes", defaultProviderName)?.kubeconfig;
  return {
    binding: cloud.binding,
    namespace: find(`${cloudType}$kubernetes:core/v1:Namespace`, "openstack")?.metadata?.uid,
    kubeconfig: typeof kubeconfig === "string" && kubeconfig !== "" ? kubeconfig : undefined,
  };
}
