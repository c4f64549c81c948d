import { type Kubectl, list, namespace } from "../../lib/kube/client";
import { type KubeObject, ours } from "../../lib/kube/objects";
import type { Labels } from "../../lib/kube/scheduling";
import { namespaceObject } from "../infrastructure/namespace";

export const gatewayApi = "gateway.networking.k8s.io";

/** The Gateways of the cluster, and the labels of the routes' namespace. */
export interface Parents {
  gateways: KubeObject[];
  namespaceLabels: Labels;
}

/** A Gateway API that the stack does not install. */
export interface SiteGateway extends Parents {
  /** Whether its HTTPRoute has v1 with `timeouts`, which the standard channel has since 1.2. */
  hasTimeouts: boolean;
  /** Whether its BackendTLSPolicy has v1, as it does since 1.4. */
  hasBackendTls: boolean;
  /** The cloud's current HTTPRoutes. */
  routes: KubeObject[];
}

export async function readSiteGateway(kubectl: Kubectl): Promise<SiteGateway> {
  const readSpecSchema = async (resource: string): Promise<KubeObject["spec"]> => {
    const [crd] = await list(kubectl, "crds", `--field-selector=metadata.name=${resource}.${gatewayApi}`);
    const versions: KubeObject["spec"][] = crd?.spec.versions ?? [];
    return versions.find(({ name, served }) => name === "v1" && served)?.schema.openAPIV3Schema.properties
      .spec;
  };
  const [route, backendTls, gateways, routes, [existing]] = await Promise.all([
    readSpecSchema("httproutes"),
    readSpecSchema("backendtlspolicies"),
    list(kubectl, `gateways.${gatewayApi}`, "--all-namespaces"),
    list(kubectl, `httproutes.${gatewayApi}`),
    list(kubectl, "namespaces", `--field-selector=metadata.name=${namespace}`),
  ]);
  return {
    hasTimeouts: route?.properties.rules.items.properties.timeouts !== undefined,
    hasBackendTls: backendTls !== undefined,
    gateways,
    namespaceLabels: {
      ...existing?.metadata.labels,
      ...namespaceObject(namespace).metadata.labels,
      "kubernetes.io/metadata.name": namespace,
    },
    routes,
  };
}

export const readGatewayClasses = async (kubectl: Kubectl): Promise<string[]> =>
  (await list(kubectl, "gatewayclasses")).map(({ metadata }) => metadata.name);

export async function readServedSecrets(kubectl: Kubectl): Promise<string[]> {
  const gateways = await list(kubectl, `gateways.${gatewayApi}`, ours);
  const listeners: { tls?: { certificateRefs?: { name: string }[] } }[] = gateways.flatMap(
    ({ spec }) => spec.listeners,
  );
  return listeners.flatMap(({ tls }) => tls?.certificateRefs ?? []).map(({ name }) => name);
}
