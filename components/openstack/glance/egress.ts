import { isIP } from "node:net";
import type { Groups } from "../../service/configuration";
import { type Access, endpointPort, together } from "../../service/storage";
import { type ImageStore, type ImageStores, store } from "./stores";

/*
 * The web-download import method fetches any URL that a user names, from the pods that also talk to the stores. A port
 * that is open to every address for a store is therefore open to users. [import_filtering_opts] cannot close it: it matches
 * host names, not ranges, and Glance 2024.1 does not apply it to redirects.
 */

type ObjectStore = Extract<ImageStore, { type: "s3" | "swift" }>;
type Destination = { cidrs: string[] } | { namespace: string } | "internet" | "anywhere";

const isObjectStore = (chosen: ImageStore): chosen is ObjectStore => ["s3", "swift"].includes(chosen.type);

/**
 * Swift's URL comes from the service catalog, so only its usual ports are known.
 *
 * @param objectStorage the internal URL of the cloud's RADOS Gateway
 */
function portsOf(chosen: ObjectStore, objectStorage?: string): number[] {
  if (chosen.type === "s3") return [endpointPort(chosen.endpoint)];
  return [...new Set([80, 443, 8080, ...(objectStorage ? [endpointPort(objectStorage)] : [])])];
}

function destinationOf(chosen: ObjectStore): Destination {
  if (chosen.cidrs) return chosen.cidrs.length > 0 ? { cidrs: chosen.cidrs } : "internet";
  if (chosen.type === "swift") return "anywhere";
  const host = new URL(chosen.endpoint).hostname.replace(/^\[|\]$/g, "");
  if (isIP(host)) return { cidrs: [`${host}/${isIP(host) === 4 ? 32 : 128}`] };
  // Only cluster.local is certain to be the cluster's domain: s3.eu.svc.example.org may be outside.
  const [, namespace] = /^[^.]+\.([^.]+)\.svc(\.cluster\.local\.?)?$/.exec(host) ?? [];
  return namespace === undefined ? "anywhere" : { namespace };
}

function egressOf(name: string, chosen: ImageStore, objectStorage?: string): Access["egress"] {
  if (!isObjectStore(chosen)) return store(name, chosen).access.egress;
  const destination = destinationOf(chosen);
  if (destination === "internet") return [];
  return portsOf(chosen, objectStorage).map((port) =>
    destination === "anywhere" ? port : { port, ...destination },
  );
}

/** The egress rules that the stores need, and the ports of those that are on the Internet. */
export function storesEgress(
  stores: ImageStores,
  objectStorage?: string,
): { egress: Access["egress"]; publicPorts: number[] } {
  const rules = Object.entries(stores).map(([name, chosen]): Access => ({
    egress: egressOf(name, chosen, objectStorage),
  }));
  const publicPorts = Object.values(stores)
    .filter(isObjectStore)
    .filter((chosen) => destinationOf(chosen) === "internet")
    .flatMap((chosen) => portsOf(chosen, objectStorage));
  return { egress: together(rules).egress, publicPorts };
}

/** One warning for each store whose ports web-download can reach on private addresses. */
export function openStoreWarnings(stores: ImageStores, options: Groups, objectStorage?: string): string[] {
  const methods = options.DEFAULT?.enabled_import_methods;
  if (methods !== undefined && !JSON.stringify(methods).includes("web-download")) return [];
  return Object.entries(stores).flatMap(([name, chosen]) =>
    isObjectStore(chosen) && destinationOf(chosen) === "anywhere"
      ? `the store "${name}" opens TCP ${portsOf(chosen, objectStorage).join(", ")} to every address, so users can reach private ` +
        `hosts there with web-download: set genestack:glance.stores.${name}.cidrs to the store's address ranges, ` +
        "or to [] if it is on the Internet"
      : [],
  );
}
