import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../lib/error";
import { clusterFolder, nodeCount } from "./node";

/** What is chosen when the local cluster is created, and kept until `make destroy`. */
export interface ClusterOptions {
  /** DNS domain of Services and pods. Default: cluster.local. */
  clusterDomain: string;
  /** Mount /etc read-only on the nodes, as Talos does. Needs at least two nodes. Default: false. */
  readOnlyEtc: boolean;
}

/** Also the options of a cluster that has no options file. */
const defaults: ClusterOptions = { clusterDomain: "cluster.local", readOnlyEtc: false };

const file = join(clusterFolder, "options.json");

/** The options of the existing cluster, running or not; undefined if there is none. */
export function keptOptions(): ClusterOptions | undefined {
  if (nodeCount() === undefined) return undefined;
  if (!existsSync(file)) return defaults;
  return { ...defaults, ...(JSON.parse(readFileSync(file, "utf8")) as Partial<ClusterOptions>) };
}

/** The options of the existing cluster, or else the defaults. */
export const clusterOptions = (): ClusterOptions => keptOptions() ?? defaults;

export function keepOptions(options: ClusterOptions): void {
  mkdirSync(clusterFolder, { recursive: true });
  writeFileSync(file, JSON.stringify(options));
}

/**
 * The options to start the cluster with.
 *
 * @param kept those of the existing cluster, if there is one
 * @throws UserError if an option is invalid, or differs from that of the existing cluster
 */
export function optionsToStart(
  asked: Partial<ClusterOptions>,
  kept: ClusterOptions | undefined,
  nodes: number,
): ClusterOptions {
  const clusterDomain = asked.clusterDomain ?? (kept ?? defaults).clusterDomain;
  const readOnlyEtc = asked.readOnlyEtc ?? (kept ?? defaults).readOnlyEtc;
  if (!isDomain(clusterDomain))
    throw new UserError(`CLUSTER_DOMAIN=${clusterDomain} is not a valid DNS domain`, {
      remedy: "use lowercase labels without a trailing dot, such as CLUSTER_DOMAIN=k8s.example",
    });
  if (kept && clusterDomain !== kept.clusterDomain)
    throw new UserError(`CLUSTER_DOMAIN=${clusterDomain}, but the local cluster has ${kept.clusterDomain}`, {
      why: "its certificates and pods use that domain",
      remedy: `omit CLUSTER_DOMAIN, or run make destroy, which deletes the cluster's data, and then make up CLUSTER_DOMAIN=${clusterDomain}`,
    });
  if (kept && readOnlyEtc !== kept.readOnlyEtc)
    throw new UserError(`readOnlyEtc is ${readOnlyEtc}, but the local cluster has ${kept.readOnlyEtc}`, {
      remedy: "omit readOnlyEtc, or run make destroy, which deletes the cluster's data",
    });
  if (readOnlyEtc && nodes < 2)
    throw new UserError("readOnlyEtc needs at least two nodes", {
      why: "a single node is the machine itself",
      remedy: "set nodes to 2 or more",
    });
  return { clusterDomain, readOnlyEtc };
}

const isDomain = (text: string): boolean =>
  text.length <= 253 && text.split(".").every((label) => /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(label));
