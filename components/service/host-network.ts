import type { KubeObject } from "../chart";
import type { Database } from "../infrastructure";
import { labelsOf } from "../infrastructure/labels";
import { type Configuration, environmentName } from "./configuration";
import { hasDatabaseAccount } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { EnvValues, PodValues, ServiceValues } from "./values";

/*
 * No selector or ipBlock matches a host-network pod on every network plugin. The specification only guarantees that a node
 * reaches its own pods: https://kubernetes.io/docs/concepts/services-networking/network-policies/
 */

/** Opens the database port, which requires a password, to any source if the service has a host-network client of it. */
export function hostDatabasePolicies(
  { service, workloads, jobs = {}, cronJobs = {} }: ServiceValues,
  { namespace, port, endpointLabels }: Pick<Database, "namespace" | "port" | "endpointLabels">,
): KubeObject[] {
  const pods: PodValues[] = [workloads, jobs, cronJobs].flatMap((some) => Object.values(some));
  if (!pods.some((pod) => pod.host?.network && hasDatabaseAccount(pod))) return [];
  return [
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: {
        name: `${service}-database-host-network`,
        namespace,
        labels: labelsOf(service, service, "database"),
      },
      spec: {
        podSelector: { matchLabels: endpointLabels },
        policyTypes: ["Ingress"],
        ingress: [{ ports: [{ port, protocol: "TCP" }] }],
      },
    },
  ];
}

/**
 * Points a host-network pod at the cache proxy on its node, because memcached has no authentication and stays closed.
 * python-memcached picks a server by its position in the list, so keys map to the same memcached pods as for other clients.
 */
export function hostCacheEnvironment(
  { host }: Pick<PodValues, "host">,
  files: Configuration[string][],
  { servers, nodeServers = servers }: Surroundings["cache"],
): EnvValues[] {
  const usesCache = files.some((groups) => groups.cache?.memcache_servers !== undefined);
  if (!host?.network || !usesCache || nodeServers.join() === servers.join()) return [];
  return [{ name: environmentName("cache", "memcache_servers"), value: nodeServers.join() }];
}
