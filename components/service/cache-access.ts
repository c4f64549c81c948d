import type { KubeObject } from "../chart";
import type { Cache } from "../infrastructure";
import { labelsOf } from "../infrastructure/labels";
import type { ServiceDescription } from "./description";
import type { ServiceValues, WorkloadValues } from "./values";

/** The components whose configuration or environment names the cache. */
function cacheUsers(description: ServiceDescription, values: ServiceValues, server: string): string[] {
  const usesCache = ({
    env,
    volumes = {},
    port,
  }: Pick<WorkloadValues, "env" | "volumes" | "port">): boolean =>
    Object.values(volumes)
      .flatMap(({ files = [] }) => files)
      .flatMap((file) => values.files[file]!.split("\n"))
      // keystonemiddleware's option, which is in every process's file. Only those that serve requests read it.
      .filter((line) => port || !line.startsWith("memcached_servers"))
      .concat(JSON.stringify(env ?? []))
      .some((text) => text.includes(server));
  return [values.workloads, values.jobs, values.cronJobs]
    .flatMap((pods) => Object.entries<Parameters<typeof usesCache>[0]>(pods ?? {}))
    .filter(([name, pod]) => description.workloads[name]?.usesKeystone !== false && usesCache(pod))
    .map(([name]) => name);
}

/**
 * Admits a service's pods that use memcached, which has no authentication and holds tokens.
 *
 * @param isPatched a patch may give any pod of the service a use for it
 */
export function cachePolicies(
  description: ServiceDescription,
  values: ServiceValues,
  { servers, namespace, endpointLabels }: Cache,
  isPatched: boolean,
): KubeObject[] {
  const { name } = description;
  const users = cacheUsers(description, values, servers[0]!);
  if (!endpointLabels || (users.length === 0 && !isPatched)) return [];
  const components = { key: "app.kubernetes.io/component", operator: "In", values: users };
  const podSelector = {
    matchLabels: { "app.kubernetes.io/name": name },
    ...(isPatched ? {} : { matchExpressions: [components] }),
  };
  return [
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: `${name}-cache`, namespace, labels: labelsOf(name, name, "cache") },
      spec: {
        podSelector: { matchLabels: endpointLabels },
        policyTypes: ["Ingress"],
        ingress: [{ from: [{ podSelector }] }],
      },
    },
  ];
}
