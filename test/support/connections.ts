import type { KubeObject } from "../../components/chart";
import { podsOf, type RunsPods, selects } from "./golden";
import type { Connection, Pod } from "./network-policy";

/* Finds connections in rendered objects, without looking at the descriptions that the policies are derived from. */

export const peerOf = ({ object, labels, spec }: RunsPods): Pod => ({
  namespace: object.metadata.namespace!,
  labels,
  hostNetwork: spec.hostNetwork,
  ports: Object.fromEntries(
    spec.containers.flatMap(({ ports = [] }: any) =>
      ports.map((port: any) => [port.name, port.containerPort]),
    ),
  ),
});

/** Pods that operators create, with the labels that `kubectl get pods --show-labels` shows. */
export const database: Pod = {
  namespace: "openstack",
  labels: { "app.kubernetes.io/name": "mariadb", "app.kubernetes.io/instance": "database" },
};
export const queue: Pod = {
  namespace: "openstack",
  labels: { "app.kubernetes.io/name": "queue", "app.kubernetes.io/component": "rabbitmq" },
};

/** Every `NAME.openstack.svc:PORT` in a pod's commands, environment and mounted configuration files. */
export function addressesOf(pod: RunsPods, objects: KubeObject[]): string[] {
  const { containers } = pod;
  const variables = containers.flatMap(({ env = [] }) => env);
  const commands = containers.flatMap(({ command = [], args = [], readinessProbe }) => [
    [...command, ...args].join(" "),
    readinessProbe?.exec?.command.join(" ") ?? "",
  ]);
  const unused = [
    ...(variables.some(({ name }) => name === "OS_CACHE__MEMCACHE_SERVERS") ? ["memcache_servers = "] : []),
    ...(variables.some(({ name, value }) => name === "OS_CACHE__ENABLED" && value === "false")
      ? ["memcache"]
      : []),
    // Keystone's commands that load no backend get no password for its cache.
    ...(variables.some(({ name }) => name === "TOKEN_CACHE") ? [] : ["memcache_servers = token-cache"]),
    // Only APIs load keystonemiddleware.
    ...(containers.some(({ ports }) => ports) ? [] : ["memcached_servers = "]),
  ];
  const lines = filesOf(pod, objects)
    .flatMap((text) => text.split("\n"))
    .filter((line) => !unused.some((option) => line.startsWith(option)));
  const text = [...commands, ...variables.map(({ value = "" }) => value), ...lines].join("\n");
  // Probes give the port as the next argument; a shorter number there is a count.
  const found = [...text.matchAll(/([a-z0-9.-]+\.openstack\.svc)(?::| (?=\d{4}))(\d+)\b/g)];
  return [...new Set(found.map(([, host, port]) => `${host}:${port}`))];
}

/** Without scripts, whose comments have examples. */
function filesOf({ spec }: RunsPods, objects: KubeObject[]): string[] {
  const mounted = (spec.volumes ?? []).flatMap(({ configMap, projected }: any) => [
    configMap?.name,
    ...(projected?.sources ?? []).map((source: any) => source.configMap?.name),
  ]);
  return objects
    .filter(({ kind, metadata }) => kind === "ConfigMap" && mounted.includes(metadata.name))
    .flatMap(({ data = {} }) => Object.entries(data as Record<string, string>))
    .filter(([file]) => file === "local_settings.py" || !/\.(py|sh)$/.test(file))
    .map(([, text]) => text);
}

/** What policies see when a pod connects to `host:port`. The target is on another node unless its Service is node-local. */
export function connectionsTo(from: Pod, address: string, objects: KubeObject[]): Connection[] {
  const [host, number] = address.split(":") as [string, string];
  const port = Number(number);
  const name = host
    .replace(/\.openstack\.svc$/, "")
    .split(".")
    .at(-1)!;
  if (["database", "database-primary", "database-internal"].includes(name))
    return [{ from, to: database, port }];
  if (name === "queue") return [{ from, to: queue, port }];
  const service = objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === name);
  const ports = service?.spec.ports.filter((one: any) => one.port === port) ?? [];
  const targets = podsOf(objects).filter(({ object, labels }) => {
    const { "statefulset.kubernetes.io/pod-name": pod, ...matchLabels } = service?.spec.selector ?? {};
    return selects({ matchLabels }, labels) && (!pod || pod.replace(/-\d+$/, "") === object.metadata.name);
  });
  if (ports.length === 0 || targets.length === 0) throw new Error(`no Service with pods serves ${address}`);
  const node = service!.spec.internalTrafficPolicy === "Local" ? "client" : "other";
  return targets.map(peerOf).flatMap((to) =>
    ports.map(({ targetPort = port, protocol }: any) => ({
      from: { ...from, node: "client" },
      to: { ...to, node },
      port: typeof targetPort === "string" ? to.ports![targetPort]! : targetPort,
      protocol,
    })),
  );
}
