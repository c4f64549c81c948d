import { isDeepStrictEqual } from "node:util";
import { images } from "../../releases/images";
import type { Spec } from "../../settings/footprints";
import { hasLog } from "../backup/target";
import { Cache, Database, type DatabaseArgs, Queue } from "../infrastructure";
import { after, type Foundation, priorityClassName } from "./namespaces";
import type { Operators } from "./operators";

export function installDatabase(spec: Spec, { mariadb }: Operators, foundation: Foundation): Database {
  const { database, backup, imageRegistry } = spec.settings;
  const image = images(imageRegistry);
  const args = {
    ...serverArgs(spec, "database"),
    image: image.mariadb,
    operatorImage: image.mariadbOperator,
    maxConnections: database.maxConnections ?? spec.footprint.database.maxConnections,
    log: backup.target && hasLog(backup.target),
    proxy: { image: image.haproxy, ...database.proxy },
  };
  return new Database("database", args, after(foundation, mariadb));
}

export function installQueue(
  spec: Spec,
  { rabbitmq, internalTls }: Operators,
  foundation: Foundation,
): Queue {
  const { services, imageRegistry } = spec.settings;
  const certificate = internalTls?.certificate("queue-tls", "openstack", ["queue"]);
  const args = {
    ...serverArgs(spec, "queue"),
    image: images(imageRegistry).rabbitmq,
    certificate: certificate?.secret,
    notifications: services.includes("ceilometer") ? "ceilometer" : undefined,
  };
  return new Queue("queue", args, after(foundation, rabbitmq, certificate?.ready));
}

export function installCache(spec: Spec, operators: Operators, foundation: Foundation): Cache {
  const { args, opts } = cacheArgs("cache", spec, operators, foundation);
  const proxyImage = images(spec.settings.imageRegistry).haproxy;
  return new Cache("cache", { ...args, proxyImage, tls: args.tls && { ...args.tls, proxyImage } }, opts);
}

/**
 * The cache of Keystone and Horizon, whose entries are tokens and pickled objects. It has a password, because no
 * NetworkPolicy keeps out the processes of a pod's own node.
 */
export function installTokenCache(
  spec: Spec,
  operators: Operators,
  foundation: Foundation,
): Cache | undefined {
  if (!spec.settings.services.includes("keystone")) return undefined;
  const { args, opts } = cacheArgs("token-cache", spec, operators, foundation);
  const memory = Math.max(64, Math.ceil(args.memory / 4));
  // Any other patch may select objects that only the shared cache has, or open it to further clients.
  const patches = args.patches?.filter(({ target }) => isDeepStrictEqual(target, { kind: "StatefulSet" }));
  return new Cache("token-cache", { ...args, memory, patches, password: true }, opts);
}

/** The arguments and options that both caches have in common. */
function cacheArgs(
  name: string,
  { settings, footprint }: Spec,
  { internalTls }: Operators,
  foundation: Foundation,
) {
  const { replicas = footprint.cache.replicas, memory = footprint.cache.memory, patches } = settings.cache;
  // Valid for five years: the pods are replaced long before that.
  const certificate = internalTls?.certificate(`${name}-tls`, "openstack", [name], 5);
  const args = {
    namespace: "openstack",
    priorityClassName,
    image: images(settings.imageRegistry).memcached,
    replicas,
    memory,
    patches,
    restricted: true,
    tls: internalTls && {
      certificate: certificate!.secret,
      trust: internalTls.trust,
      issuer: typeof settings.internalTls === "object" ? settings.internalTls.issuer : undefined,
    },
  };
  return { args, opts: after(foundation, certificate?.ready, ...(internalTls?.ready ?? [])) };
}

type ServerArgs = Pick<
  DatabaseArgs,
  "namespace" | "priorityClassName" | "replicas" | "storage" | "retain" | "resources" | "patches"
>;

/** The arguments that the database and the queue have in common. */
function serverArgs({ settings, footprint }: Spec, server: "database" | "queue"): ServerArgs {
  const defaults = footprint[server];
  const { replicas = defaults.replicas, memory = defaults.memory, storage, patches } = settings[server];
  return {
    namespace: "openstack",
    priorityClassName,
    replicas,
    storage: { size: storage?.size ?? defaults.storage, storageClass: settings.storageClass || undefined },
    retain: settings.retainData,
    resources: { requests: { memory } },
    patches,
  };
}
