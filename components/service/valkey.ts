import type { Workload } from "./description";
import { PROGRAMS } from "./program";
import type { OpenStackServiceArgs } from "./service";

export interface ValkeyArgs extends Pick<
  OpenStackServiceArgs,
  "namespace" | "replicas" | "retain" | "storageClass"
> {
  /** Image of Valkey 8. */
  valkeyImage: string;
  /** Whether clients have the network of their nodes, where no NetworkPolicy tells them from others. Default: false. */
  hostClients?: boolean;
}

/** What a service has of Valkey, and how it finds the server that takes writes. */
export interface Valkey {
  workloads: Record<string, Workload>;
  secrets: { store: "password" };
  peers: number[];
  password: { secret: string; key: string };
  /** The one server, or the sentinels. */
  hosts: string[];
  port: number;
  /** What sentinels call the server that takes writes; undefined without them. */
  primary?: string;
}

const ports = { store: 6379, sentinel: 26379 };

/**
 * Valkey, for what a service cannot keep in MariaDB. Each service has its own, so that the messages of a project never take
 * the room of Octavia's jobs. Where the service runs more than once, there are three servers and three sentinels.
 *
 * @param volume name of the servers' volumes
 */
export function valkey(service: string, volume: string, args: ValkeyArgs): Valkey {
  const { namespace, valkeyImage, retain, storageClass } = args;
  const replicated = args.replicas.min > 1;
  const folder = `/var/lib/${service}`;
  const password = { secret: `${service}-store`, key: "password" };
  const hostOf = (pod: string) => `${pod}.${namespace}.svc`;
  const first = hostOf(`${service}-store-0`);
  const sentinels = replicated ? [0, 1, 2].map((number) => hostOf(`${service}-sentinel-${number}`)) : [];
  const common: Omit<Workload, "command"> = {
    kind: "StatefulSet",
    scales: replicated ? 3 : 1,
    // Time for a failover, and for the new pod to catch up, before the next one goes.
    minReadySeconds: replicated ? 20 : undefined,
    image: valkeyImage,
    accounts: false,
    files: [],
    http: false,
    ownAddresses: true,
    clients: args.hostClients ? undefined : [service],
    env: [
      { name: "PASSWORD", ...password },
      { name: "POD", field: "metadata.name" },
      { name: "OWN_HOST", value: hostOf("$(POD)") },
    ],
  };
  const store: Workload = {
    ...common,
    command: () => ["sh", `${PROGRAMS}/valkey.sh`, folder, ...sentinels],
    port: ports.store,
    volumes: { [volume]: { path: folder, perPod: { size: "2Gi", storageClass, retain, fewer: "Delete" } } },
    dependsOn: replicated ? ["StatefulSet/sentinel"] : [],
  };
  const sentinel: Workload = {
    ...common,
    command: () => ["sh", `${PROGRAMS}/valkey-sentinel.sh`, folder, first],
    port: ports.sentinel,
    // Sentinels that came back after a time with one server would elect one without its data.
    volumes: { elections: { path: folder, perPod: { size: "1Gi", storageClass, retain: false } } },
  };
  return {
    secrets: { store: "password" },
    peers: Object.values(ports),
    password,
    ...(replicated
      ? { workloads: { store, sentinel }, hosts: sentinels, port: ports.sentinel, primary: "primary" }
      : { workloads: { store }, hosts: [first], port: ports.store }),
  };
}
