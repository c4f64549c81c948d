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

export function installCache(
  { settings, footprint }: Spec,
  { internalTls }: Operators,
  foundation: Foundation,
): Cache {
  const { replicas = footprint.cache.replicas, memory = footprint.cache.memory, patches } = settings.cache;
  const { memcached, haproxy } = images(settings.imageRegistry);
  // Valid for five years: the pods are replaced long before that.
  const certificate = internalTls?.certificate("cache-tls", "openstack", ["cache"], 5);
  const args = {
    namespace: "openstack",
    priorityClassName,
    image: memcached,
    replicas,
    memory,
    patches,
    proxyImage: haproxy,
    restricted: true,
    tls: internalTls && {
      proxyImage: haproxy,
      certificate: certificate!.secret,
      trust: internalTls.trust,
      issuer: typeof settings.internalTls === "object" ? settings.internalTls.issuer : undefined,
    },
  };
  return new Cache("cache", args, after(foundation, certificate?.ready, ...(internalTls?.ready ?? [])));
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
