import type { KubeObject } from "../../lib/kube/objects";
import { hasSelectedLabels, type Labels, type LabelSelector } from "../../lib/kube/scheduling";
import type { Parents } from "../live/gateway";

/* Whether a Gateway accepts an HTTPRoute: https://gateway-api.sigs.k8s.io/concepts/api-overview/#attaching-routes-to-gateways */

interface ParentRef {
  kind?: string;
  name: string;
  namespace?: string;
  sectionName?: string;
  port?: number;
}

interface Listener {
  name: string;
  protocol: string;
  port: number;
  hostname?: string;
  allowedRoutes?: { kinds?: { kind: string }[]; namespaces?: { from?: string; selector?: LabelSelector } };
}

export interface Rejection {
  what: string;
  remedy: string;
}

/** Why none of a route's parents would accept it. Undefined if one would. */
export function rejectionOf(route: KubeObject, parents: Parents): Rejection | undefined {
  const references: ParentRef[] = route.spec.parentRefs ?? [];
  const rejections = references.map((reference) => rejectionBy(reference, route, parents));
  return rejections.includes(undefined) ? undefined : rejections[0];
}

function rejectionBy(reference: ParentRef, route: KubeObject, parents: Parents): Rejection | undefined {
  const { kind = "Gateway", name, namespace = route.metadata.namespace, sectionName, port } = reference;
  if (kind !== "Gateway") return undefined;
  const title = `Gateway ${namespace}/${name}`;
  const gateway = parents.gateways.find(
    ({ metadata }) => metadata.name === name && metadata.namespace === namespace,
  );
  if (!gateway) {
    const others = parents.gateways.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
    return {
      what: `${title} does not exist`,
      remedy: `create it, or set genestack:gateway.namespace and name to an existing one: ${others.join(", ") || "none yet"}`,
    };
  }
  const forHttp = (gateway.spec.listeners as Listener[]).filter(acceptsHttpRoutes);
  const chosen = forHttp.filter(
    (listener) => (!sectionName || listener.name === sectionName) && (!port || listener.port === port),
  );
  if (chosen.length === 0)
    return {
      what: `${title} has no listener ${sectionName ? `${sectionName} ` : ""}for HTTPRoutes`,
      remedy: `add it, or set genestack:gateway.listener to an existing one: ${forHttp.map((one) => one.name).join(", ") || "none yet"}`,
    };
  const isSameNamespace = namespace === route.metadata.namespace;
  const open = chosen.filter((listener) => allows(listener, isSameNamespace, parents.namespaceLabels));
  if (open.some((listener) => servesAny(listener, route.spec.hostnames))) return undefined;
  if (open.length === 0 || chosen.some((listener) => servesAny(listener, route.spec.hostnames)))
    return {
      what: `${title} does not allow routes from the namespace ${route.metadata.namespace}`,
      remedy:
        "set allowedRoutes.namespaces of its listener to All, or to a selector that matches that namespace",
    };
  return {
    what: `${title} accepts routes only for ${open.map(({ hostname }) => hostname).join(", ")}`,
    remedy: "add a listener for the hostnames, or correct genestack:domain",
  };
}

function acceptsHttpRoutes({ protocol, allowedRoutes: { kinds = [] } = {} }: Listener): boolean {
  if (kinds.length > 0) return kinds.some(({ kind }) => kind === "HTTPRoute");
  // Other protocols than these and HTTP(S) are an implementation's own.
  return !["TLS", "TCP", "UDP"].includes(protocol);
}

function allows({ allowedRoutes }: Listener, isSameNamespace: boolean, labels: Labels): boolean {
  const { from = "Same", selector } = allowedRoutes?.namespaces ?? {};
  if (from === "Selector") return selector !== undefined && hasSelectedLabels(labels, selector);
  return from === "All" || isSameNamespace;
}

/** A wildcard stands for one or more DNS labels. */
const covers = (pattern: string, hostname: string): boolean =>
  pattern.startsWith("*.") ? hostname.endsWith(pattern.slice(1)) : hostname === pattern;

const servesAny = ({ hostname }: Listener, hostnames: string[] = []): boolean =>
  !hostname ||
  hostnames.length === 0 ||
  hostnames.some((one) => covers(hostname, one) || covers(one, hostname));
