import type { KubeObject } from "../chart";
import type { Cache } from "../infrastructure";
import { labelsOf } from "../infrastructure/labels";
import type { ServiceDescription } from "./description";
import type { ServiceValues, WorkloadValues } from "./values";

/** The components whose configuration or environment names the cache. */
export function cacheUsers(
  description: ServiceDescription,
  values: ServiceValues,
  { servers }: Cache,
): string[] {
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
      .some((text) => text.includes(servers[0]!));
  return [values.workloads, values.jobs, values.cronJobs]
    .flatMap((pods) => Object.entries<Parameters<typeof usesCache>[0]>(pods ?? {}))
    .filter(([name, pod]) => description.workloads[name]?.usesKeystone !== false && usesCache(pod))
    .map(([name]) => name);
}

/** Admits these components of a service to memcached, which has no authentication and holds tokens. */
export function cachePolicies(
  { namespace, endpointLabels }: Cache,
  name: string,
  components: string[],
): KubeObject[] {
  if (!endpointLabels || components.length === 0) return [];
  const podSelector = {
    matchLabels: { "app.kubernetes.io/name": name },
    matchExpressions: [{ key: "app.kubernetes.io/component", operator: "In", values: components }],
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
