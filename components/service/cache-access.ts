import type { KubeObject } from "../chart";
import type { Cache } from "../infrastructure";
import type { CacheLogin } from "../infrastructure/cache";
import { passwordKey } from "../infrastructure/credentials";
import { labelsOf } from "../infrastructure/labels";
import type { ServiceDescription } from "./description";
import type { EnvValues, ServiceValues, VolumeValues, WorkloadValues } from "./values";

const caFolder = "/etc/token-cache";

/** What scripts/cache_login.py needs in a pod. */
export function cacheLogin({ service, secret, trust }: CacheLogin): {
  env: EnvValues[];
  volumes: Record<string, VolumeValues>;
} {
  return {
    env: [
      { name: "TOKEN_CACHE", value: service },
      { name: "TOKEN_CACHE_PASSWORD", secret, key: passwordKey },
      ...(trust ? [{ name: "TOKEN_CACHE_CA", value: `${caFolder}/ca.crt` }] : []),
    ],
    volumes: trust ? { "token-cache": { path: caFolder, secret: trust, keys: ["ca.crt"] } } : {},
  };
}

/** The components whose configuration or environment names the cache, or its password if it has one. */
export function cacheUsers(
  description: ServiceDescription,
  values: ServiceValues,
  { servers, login }: Cache,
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
      .some((text) => text.includes(login?.secret ?? servers[0]!));
  return [values.workloads, values.jobs, values.cronJobs]
    .flatMap((pods) => Object.entries<Parameters<typeof usesCache>[0]>(pods ?? {}))
    .filter(([name, pod]) => description.workloads[name]?.usesKeystone !== false && usesCache(pod))
    .map(([name]) => name);
}

/** Admits these components of a service to memcached. */
export function cachePolicies(
  { namespace, endpointLabels, login }: Cache,
  name: string,
  components: string[],
): KubeObject[] {
  if (!endpointLabels || components.length === 0) return [];
  // With another name, a service that changes caches keeps its old policy until its old pods are gone.
  const purpose = login ? "token-cache" : "cache";
  const podSelector = {
    matchLabels: { "app.kubernetes.io/name": name },
    matchExpressions: [{ key: "app.kubernetes.io/component", operator: "In", values: components }],
  };
  return [
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: `${name}-${purpose}`, namespace, labels: labelsOf(name, name, purpose) },
      spec: {
        podSelector: { matchLabels: endpointLabels },
        policyTypes: ["Ingress"],
        ingress: [{ from: [{ podSelector }] }],
      },
    },
  ];
}
