import { isIni } from "../../releases/catalogue/ini";
import type { Configuration, Groups } from "./configuration";
import { environmentName } from "./configuration";
import { type DatabaseOption, databaseOption, hasUser, type ServiceDescription } from "./description";
import { authorityFile, databaseTls } from "./internal-tls";
import { limitsGroup, limitsOptions } from "./limits";
import type { Surroundings } from "./surroundings";
import type { EnvValues, PodValues } from "./values";

/** Options that every service gets in its first configuration file, as far as its description asks for them. */
export function sharedConfiguration(description: ServiceDescription, around: Surroundings): Configuration {
  const { config, without = [] } = description;
  const file = Object.keys(config)[0]!;
  if (!isIni(file)) return {};
  return {
    [file]: {
      ...(without.includes("oslo.log") ? {} : { DEFAULT: logOptions(description, around) }),
      ...databaseGroups(description),
      ...(around.queue ? messagingGroups(description, around) : {}),
      ...(description.caching ? cacheGroups(around) : {}),
      ...(around.keystone ? loginGroups(description, around) : {}),
      ...(without.includes("oslo.middleware")
        ? {}
        : { oslo_middleware: { enable_proxy_headers_parsing: true } }),
    },
  };
}

export const logOptions = (
  { hasSecretContext }: Pick<ServiceDescription, "hasSecretContext">,
  { logFormat }: Pick<Surroundings, "logFormat">,
): { use_stderr: true } | { use_json: true; log_file: string } =>
  logFormat === "json" && !hasSecretContext
    ? // With use_stderr, oslo.log of 2024.1 ends each line with a color code.
      { use_json: true, log_file: "/dev/stderr" }
    : { use_stderr: true };

/** Environment variables of every container that runs the service's own programs. */
export function sharedEnvironment(
  description: ServiceDescription,
  around: Surroundings,
  databases = Object.keys(description.databases),
): EnvValues[] {
  return [
    ...databaseEnvironment(description, around, databases),
    ...messagingEnvironment(around),
    ...authenticationEnvironment(description, around),
  ];
}

/**
 * Connections of a process: one for each of an API's threads, and one more, so that some thread can always open a transaction
 * within another. With oslo.db's 5 and 50, the pods that the autoscaler may create would take more than any server gives.
 */
function poolOf({ workloads }: ServiceDescription): { max_pool_size: number; max_overflow: number } {
  const threads = Object.values(workloads).map(({ requests }) => requests?.(1) ?? 1);
  return { max_pool_size: 1, max_overflow: Math.max(1, ...threads) };
}

/**
 * Seconds that a thread waits for a connection where there are more threads than connections. What fails for want of one
 * has left its queue already: nobody would do it again.
 */
export const poolTimeout = 300;

/**
 * The pool of a program with a green thread for each thing that it does, which are more than an API's process does at a
 * time: few are in a database at once, others wait. For the pods of such programs among others, by their environment.
 */
export const greenPool = (...groups: string[]): EnvValues[] =>
  groups.flatMap((group) => [
    { name: environmentName(group, "max_pool_size"), value: "2" },
    { name: environmentName(group, "max_overflow"), value: "4" },
    { name: environmentName(group, "pool_timeout"), value: `${poolTimeout}` },
  ]);

/** Where the pods of a service lock things for each other: in its database. */
export const locksInDatabase = (
  service: string,
  {
    database: { host, port },
    internalTls,
  }: { database: { host: string; port: number }; internalTls?: object },
  [group, option]: [group: string, option: string] = ["coordination", "backend_url"],
): EnvValues => ({
  name: environmentName(group, option),
  value: `mysql://${service}:$(DATABASE_PASSWORD)@${host}:${port}/${service}${internalTls ? `?${databaseTls}` : ""}`,
});

/** Seconds that a program of oslo.service has to finish what it has begun. The pod's gracePeriod must be longer. */
export const shutdownTimeout = (seconds: number): EnvValues => ({
  name: environmentName("DEFAULT", "graceful_shutdown_timeout"),
  value: `${seconds}`,
});

/**
 * Between requests uWSGI gives green threads no time, and RabbitMQ closes connections without a heartbeat. 2026.2 has removed
 * the option.
 */
export const nativeHeartbeat = (release = ""): EnvValues[] =>
  release < "2026.2"
    ? [{ name: environmentName("oslo_messaging_rabbit", "heartbeat_in_pthread"), value: "true" }]
    : [];

function databaseGroups(description: ServiceDescription): Groups {
  const options = {
    // After a failover all are soon where writes go; an absent server is waited for.
    connection_recycle_time: 60,
    max_retries: -1,
    ...poolOf(description),
  };
  const told = Object.values(description.databases).filter((where) => where !== null);
  return Object.fromEntries(
    told.map((where) => {
      const { group, pool = group } = databaseOption(where);
      return [pool, options];
    }),
  );
}

/** Whether a pod is given the password of a database account. */
export const hasDatabaseAccount = ({ env = [] }: Pick<PodValues, "env">): boolean =>
  env.some(({ name }) => name === "DATABASE_PASSWORD");

/** The URL of one of the service's databases. Kubernetes fills in the password. */
export function databaseUrl(
  name: string,
  where: string | DatabaseOption,
  { database, internalTls }: Surroundings,
  port = database!.port,
): string {
  const at = `${database!.user}:$(DATABASE_PASSWORD)@${database!.host}:${port}`;
  const query = `charset=utf8mb4${internalTls ? `&${databaseTls}` : ""}`;
  return `${databaseOption(where).dialect}://${at}/${name}?${query}`;
}

function databaseEnvironment(
  { databases }: ServiceDescription,
  around: Surroundings,
  wanted: string[],
): EnvValues[] {
  const { database } = around;
  const known = wanted.filter((name) => databases[name] !== null);
  if (!database || known.length === 0) return [];
  return [
    { name: "DATABASE_PASSWORD", secret: database.secretName, key: database.passwordKey },
    ...known.map((name) => {
      const { group, option } = databaseOption(databases[name]!);
      return {
        name: environmentName(group, option),
        value: databaseUrl(name, databases[name]!, around),
      };
    }),
  ];
}

/**
 * Every queue that more than one connection uses is a quorum queue, replies and fanouts included: RabbitMQ gives up
 * the transient ones with 4.3. The queue manager makes their names predictable, so that a reconnecting process takes up
 * its own.
 */
function messagingGroups({ name }: ServiceDescription, { internalTls, queue }: Surroundings): Groups {
  return {
    oslo_messaging_rabbit: {
      rabbit_quorum_queue: true,
      rabbit_transient_quorum_queue: true,
      use_queue_manager: true,
      processname: name,
      ...(internalTls ? { ssl: true, ssl_ca_file: authorityFile } : {}),
      // A broker whose node is lost closes no connection; with half a minute more, RPC calls would time out before.
      heartbeat_timeout_threshold: 20,
      heartbeat_rate: 3,
      kombu_reconnect_delay: 0.5,
      rabbit_interval_max: 10,
    },
    oslo_messaging_notifications: queue!.notifications
      ? // A request does not wait for a queue that is away.
        { driver: "messagingv2", retry: 2 }
      : // Without a consumer (metering) notifications would pile up.
        { driver: "noop" },
    // The queue manager refuses to start without it.
    oslo_concurrency: { lock_path: "/tmp" },
  };
}

function messagingEnvironment({ queue }: Surroundings): EnvValues[] {
  if (!queue) return [];
  const at = `rabbit://${queue.user}:$(QUEUE_PASSWORD)@${queue.host}:${queue.port}`;
  return [
    { name: "QUEUE_PASSWORD", secret: queue.secretName, key: queue.passwordKey },
    { name: environmentName("DEFAULT", "transport_url"), value: `${at}/${queue.vhost}` },
    ...(queue.notifications && queue.notifications !== queue.vhost
      ? [
          {
            name: environmentName("oslo_messaging_notifications", "transport_url"),
            value: `${at}/${queue.notifications}`,
          },
        ]
      : []),
  ];
}

/** Seconds that a client skips a memcached pod after an error. With the default, 300, a rollout would leave it no cache. */
const memcachedRetry = 30;

function cacheGroups({ cache }: Surroundings): Groups {
  return {
    cache: {
      enabled: true,
      // Goes on without a server that is away, where dogpile's own backends let the request fail.
      backend: "oslo_cache.memcache_pool",
      memcache_servers: cache.servers,
      memcache_dead_retry: memcachedRetry,
    },
  };
}

/** How it checks the tokens of its clients, and logs in to other services. */
function loginGroups(description: ServiceDescription, around: Surroundings): Groups {
  if (!hasUser(description)) return {};
  const { name, catalog, clients = [], limits, trustee } = description;
  const user = userLogin(name, around.keystone!);
  const login = serviceLogin(name, around.keystone!);
  return {
    keystone_authtoken: {
      ...login,
      www_authenticate_uri: `${around.keystone!.publicUrl}/v3`,
      region_name: around.region,
      interface: "internal",
      service_type: catalog[0]!.type,
      // A connection to a lost node is given up for one to another, within the time that clients wait for an answer.
      http_connect_timeout: 8,
      memcached_servers: around.cache.servers,
      memcache_pool_dead_retry: memcachedRetry,
      // One request may wait for each memcached pod in turn.
      memcache_pool_socket_timeout: 1,
      memcache_security_strategy: "ENCRYPT",
      // Expired tokens are accepted from other services only: https://security.openstack.org/ossa/OSSA-2023-003.html
      service_token_roles: "service",
      service_token_roles_required: true,
    },
    ...Object.fromEntries(clients.map((group) => [group, login])),
    ...(limits ? { [limitsGroup]: { ...user, ...limitsOptions(around.region) } } : {}),
    ...(trustee ? { [trustee]: user } : {}),
  };
}

/** Options of keystoneauth's password plugin for the service's own user, but for the project. */
const userLogin = (service: string, { internalUrl }: { internalUrl: string }) => ({
  auth_type: "password",
  auth_url: `${internalUrl}/v3`,
  username: service,
  user_domain_name: serviceDomain,
});

/** The same with the services' project. */
export const serviceLogin = (service: string, keystone: { internalUrl: string }) => ({
  ...userLogin(service, keystone),
  project_name: serviceProject,
  project_domain_name: serviceDomain,
});

function authenticationEnvironment(description: ServiceDescription, { keystone }: Surroundings): EnvValues[] {
  if (!keystone || !hasUser(description)) return [];
  const { clients = [], limits, trustee } = description;
  const groups = [...clients, ...(limits ? [limitsGroup] : []), ...(trustee ? [trustee] : [])];
  const secret = { secret: keystone.accountSecret, key: "password" };
  return [
    ...["keystone_authtoken", ...groups].map((group) => ({
      name: environmentName(group, "password"),
      ...secret,
    })),
    // What the service keeps of tokens in the cache is encrypted with the password that it has anyway.
    { name: environmentName("keystone_authtoken", "memcache_secret_key"), ...secret },
  ];
}

/** Domain and project of the services' users, apart from people's. */
export const serviceDomain = "service";
export const serviceProject = "service";
