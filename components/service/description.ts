import type { Policies } from "../../releases/catalogue/policies";
import type { ApiName } from "../../releases/services";
import type { Configuration, Groups, OptionValue } from "./configuration";
import type { DatabaseMetrics } from "./metrics";
import { environment, PROGRAMS } from "./program";
import type { EnvValues, PodValues, VolumeValues, WorkloadValues } from "./values";

/**
 * What one OpenStack service consists of, as far as it is not the same for all of them. A component's is
 * `satisfies ServiceDescription<Config<"nova">>`.
 */
export interface ServiceDescription<Options = Configuration> {
  /** Name of the service, of its user in Keystone, of its accounts; objects are named `<name>-<workload>`. */
  name: string;
  /**
   * Entries of Keystone's catalogue; the first one gives the service its URLs. Without any it is a client of the others
   * only, and has no user of its own.
   */
  catalog: CatalogEntry[];
  /**
   * Database -> group whose option `connection` says where it is, or another option that does; null where the service
   * knows by itself.
   */
  databases: Record<string, string | DatabaseOption | null>;
  /** Whether it sends or takes messages. Default: false. */
  messaging?: boolean;
  /** Regular expression for RPC queues with a random ID in their names, which oslo.messaging never deletes. Default: none. */
  perProcessQueues?: string;
  /** Whether it keeps answers in the cache (oslo.cache). Default: false. */
  caching?: boolean;
  /** Libraries that all others use, and whose options it does not know. */
  without?: ("oslo.log" | "oslo.middleware")[];
  /** Whether its request context can hold a password. It then never logs JSON, in which oslo.log includes the whole context. */
  hasSecretContext?: true;
  metrics?: DatabaseMetrics;
  /** Defaults of the service's own, best as `config("nova", ...)`; what services share goes into the first file. */
  config: Options;
  /** Deprecated options that `config` still needs. Previews do not warn of them. */
  deprecatedOptions?: string[];
  /** Files that only those pods read that name them, after the first one and with the same options. */
  overlays?: Record<string, Groups>;
  /**
   * Files of one program each, which oslo.config finds by the program's name, `nova-scheduler.conf`. They get what that
   * program alone reads of the first file, so that a change of it rolls nothing else.
   */
  programFiles?: Record<string, OwnGroups>;
  /** Groups with whose options it logs in to other services, as its own user: `placement` in nova.conf. */
  clients?: string[];
  /** False if its user only validates tokens, sends service tokens or uses trusts: the role `service` allows all that. */
  needsAdmin?: false;
  /** Whether it asks Keystone how much each project may have (oslo.limit), see limits.ts. Default: false. */
  limits?: boolean;
  /** Group with whose options it logs in for users who trust it: as its own user, with their project. */
  trustee?: string;
  /** Long-running processes. */
  workloads: Record<string, Workload>;
  /** Who may do what, where the service's own rules are not what users of this cloud expect. */
  policies?: Policies;
  /** Whether `<name>-status upgrade check` is asked before the migrations of an upgrade. Default: false. */
  checksUpgrades?: boolean;
  /** The name of one of these checks whose failure does not stop an upgrade. */
  obsoleteCheck?: string;
  /** Jobs that must be done before the workloads start or change, one after the other. Repeating them does no harm. */
  migrations: Record<string, string[]>;
  /** Further Jobs before the workloads. Repeating them does no harm. */
  jobs?: Record<string, Job>;
  /** Jobs once all workloads run what they shall run: what must not be done under older programs. Repeatable. */
  afterwards?: Record<string, Pod>;
  /**
   * Job -> the groups, or options as `group.option`, that its result depends on. No other option makes a Job run again.
   * Default: every option makes every Job run again.
   */
  jobOptions?: Record<string, string[]>;
  /**
   * What each of its scripts connects to in a Job. List an API only if the Job is ordered after it (`afterwards`, `dependsOn`,
   * `uses`): otherwise the Job would time out on a service that starts later. kubernetes_api.py retries the Kubernetes API
   * itself, and no Job depends on RabbitMQ. Default: the database.
   */
  scriptTargets?: Record<string, Dependency[]>;
  cronJobs?: Record<string, Pod & { schedule: string }>;
  /** What it needs in Keystone beside its user and its entries in the catalogue. */
  identity?: Identity;
  /**
   * Secrets of the service's own, named `<name>-<key>`: `password` holds a random password under that key, `filled` is
   * filled by a Job and kept when the stack is destroyed.
   */
  secrets?: Record<string, "password" | "filled">;
  /** Further files beside the configuration, by name; no secrets. */
  texts?: Record<string, string>;
  /** Files for pods that name them as programs: beside those of the `scripts` folders, or instead of them. */
  programs?: Record<string, string>;
  /** Volumes that keep data, named `<name>-<key>`. */
  claims?: Record<string, Claim>;
  /** TCP destinations other than the database, queue, cache, Keystone, `calls` and `peers`. */
  egress?: Egress[];
  /** Web servers that it connects to for its users, who say which. */
  web?: WebAccess;
  /** APIs that it calls, beside Keystone and its own. */
  calls?: readonly ApiName[];
  /** Whether it calls public endpoints of this cloud, which the gateway serves. Default: only if it has `limits`. */
  callsGateway?: boolean;
  /** Further ports in its namespace that it connects to. */
  peers?: number[];
}

/** `own`: the API of the service that runs the script. */
export type Dependency = "database" | "own" | ApiName;

/**
 * A port or a range of ports at any address, a port in address ranges outside the cluster, or a port of the pods in a
 * namespace. The last is the pod's port, not the Service's.
 */
export type Egress =
  | number
  | [first: number, last: number]
  | { port: number; cidrs: string[] }
  | { port: number; namespace: string };

/**
 * Web servers on the Internet. Those on private networks, where the cloud's own servers are, only as far as `private` has
 * their ranges of addresses, such as 10.1.2.3/32.
 */
export interface WebAccess {
  ports: number[];
  private?: string[];
}

/** Groups that a program alone reads, but for some options in them. */
export interface OwnGroups {
  groups: string[];
  /** Group -> single options that it alone reads, in other groups. */
  options?: Record<string, string[]>;
  /** Option -> what the others are to read, given what the program reads; undefined where the default does for them. */
  shared?: Record<string, (value: OptionValue) => OptionValue | undefined>;
}

/** An option with the URL of a database. */
export interface DatabaseOption {
  group: string;
  option: string;
  /** What the URL begins with: a dialect of SQLAlchemy's. */
  dialect: string;
  /** Group with the options of its connections. Default: the same. */
  pool?: string;
}

export const databaseOption = (where: string | DatabaseOption): DatabaseOption =>
  typeof where === "string" ? { group: where, option: "connection", dialect: "mysql+pymysql" } : where;

/** The workload that the service's own URLs lead to. */
export const mainWorkload = ({ catalog, workloads }: ServiceDescription): string =>
  catalog[0]?.workload ?? Object.keys(workloads)[0]!;

/** Whether it has a user in Keystone, named as it is, to check tokens and to ask other services. */
export const hasUser = ({ catalog }: ServiceDescription): boolean => catalog.length > 0;

export interface Identity {
  /** Roles that must exist. */
  roles?: string[];
  /** Further users by name. */
  users?: Record<string, FurtherUser>;
}

export interface FurtherUser {
  /** The service's own secret with its password. */
  secret: string;
  roles: string[];
  /**
   * Where it has the roles: in a project of the services' domain, in which the user is as well, or on a domain, to which
   * it then belongs. They are made where they are missing. Default: the services' project.
   */
  at?: { project: string } | { domain: string };
}

export interface CatalogEntry {
  /** Service type, https://service-types.openstack.org/ */
  type: string;
  name: string;
  /** Workload that answers. */
  workload: string;
  /** Path under the service's URL. Default: none. */
  path?: string;
}

/** What Jobs, CronJobs and workloads have in common. */
export interface Pod extends Pick<
  PodValues,
  "init" | "rules" | "clusterRules" | "dependsOn" | "host" | "privileges"
> {
  /** What lies in the `scripts` folders is at /programs. */
  command: string[];
  /** Default: the service's. */
  image?: string;
  /** Whether it gets the service's accounts at all. Default: true. */
  accounts?: false;
  /** False for a pod that gets neither the service user's password nor access to the tokens in memcached. */
  usesKeystone?: false;
  /** Databases whose URLs it gets. Default: all. */
  databases?: string[];
  /** After those of the accounts. */
  env?: EnvValues[];
  /** Configuration files that it reads: a change of others leaves it alone. Default: all but `overlays` and `programFiles`. */
  files?: string[];
  /**
   * Rules of oslo.policy that it enforces, where these are not all: policies for others leave it alone. Default: all for
   * workloads that the catalogue names, and none for others.
   */
  enforces?: "all" | string[];
  /** Beside configuration, /tmp and an empty /var/lib/<name>. */
  volumes?: Record<string, VolumeValues>;
}

export interface Job extends Pod {
  /** It calls a server outside the cloud, so it keeps the public CAs. Default: with internal TLS, it trusts only that CA. */
  trustsPublicCas?: boolean;
}

export interface Workload
  extends
    Omit<Pod, "command">,
    Pick<
      WorkloadValues,
      | "kind"
      | "port"
      | "health"
      | "healthHost"
      | "checks"
      | "nodes"
      | "strategy"
      | "maxUnavailable"
      | "minReadySeconds"
      | "gracePeriod"
      | "leave"
      | "peerPort"
      | "datagrams"
      | "clients"
      | "ownAddresses"
      | "public"
      | "shareProcessNamespace"
      | "beside"
      | "sidecars"
    > {
  /** Given the number of worker processes, and the port where that is not `port`. */
  command: (workers: number, port?: number) => string[];
  /**
   * Requests that it works on at a time, given the number of worker processes. Others wait in a proxy before it, where
   * they hold neither a thread nor a connection to the database.
   */
  requests?: (workers: number) => number;
  /**
   * HAProxy condition for the requests whose bodies the proxy streams, at any size. They get half of `requests`. Any client
   * can meet the condition, so the workload must refuse an anonymous one before it reads the body. Default: none.
   */
  uploads?: string;
  /** Whether it speaks HTTP at its port, so that a proxy can stand before it. Default: true. */
  http?: false;
  /** Option of [DEFAULT] with its port, of programs whose command does not say it. */
  portOption?: string;
  /**
   * How often it runs: as often as its load asks for (the default), as often as the least of these, whatever the load,
   * once, or a fixed number of times.
   */
  scales?: boolean | "by hand" | number;
  /** Takes its work from the queue: it works while it is connected. */
  consumer?: true;
  /** How long a consumer may finish its tasks after SIGTERM. It replaces `gracePeriod`. Default: oslo.service's 60. */
  shutdownSeconds?: number;
  /** Its process exits if its first database connection is refused, so the pod waits for the database. Default: it retries. */
  awaitsDatabase?: true;
  /**
   * Database -> which of its read transactions go to the read replicas: all, or those that the service marks as asynchronous.
   * Only for code that neither writes nor locks in such a transaction. Default: none.
   */
  replicaReads?: Record<string, "all" | "asynchronous">;
  /**
   * It verifies public endpoints or other servers outside the cluster with the CA file of its internal clients, or reads that
   * file only at startup. See ca-bundle.ts. Default: false.
   */
  caBundle?: boolean;
  /** It keeps running through a restore, because it neither registers in the database nor caches its rows. Default: false. */
  stateless?: boolean;
}

export interface Claim {
  /** Kubernetes quantity. */
  size: string;
  accessMode: "ReadWriteOnce" | "ReadWriteMany";
  /** StorageClass. Default: that of all volumes. */
  storageClass?: string;
}

/** The `uploads` of a dashboard. Browsers send a Content-Length, and only a file makes a body larger than 1 MiB. */
export const browserUploads = `{ req.hdr_val(Content-Length) gt ${2 ** 20} }`;

export interface WsgiOptions extends Omit<Workload, "command"> {
  port: number;
  /**
   * Of each process. With two or more, the proxy keeps one free for quick calls. An API that eventlet patches can have only
   * one. Default: 1.
   */
  threads?: number;
  /**
   * `module:function`, for an API with threads that would load its policies at the first request. A second request could
   * meanwhile be judged by half of them.
   */
  loadPolicies?: string;
}

/**
 * An API served by uwsgi. `application` is `module:function`, where the function makes the WSGI application: unlike the
 * scripts (until 2025.1) and the `<service>.wsgi` modules (since then) these functions are the same in most releases. Or
 * it is `config:/file`, a paste pipeline, or `module:variable=`, the application itself. `more`: arguments of uwsgi, which
 * win over those here.
 */
export function wsgi(
  application: string,
  { threads = 1, loadPolicies, ...options }: WsgiOptions,
  more: string[] = [],
): Workload {
  return {
    stateless: true,
    ...options,
    requests: (workers) => workers * threads,
    command: (workers, port = options.port) => [
      `${environment}/bin/uwsgi`,
      `--http-socket=0.0.0.0:${port}`,
      `--wsgi-file=${PROGRAMS}/wsgi_loader.py`,
      `--processes=${workers}`,
      `--threads=${threads}`,
      "--master",
      "--need-app",
      "--lazy-apps",
      "--enable-threads",
      "--thunder-lock",
      // Room for a token and many roles in the headers.
      "--buffer-size=65535",
      // Bytes of one chunk of a request body, which is held in memory. The gateway sends smaller ones.
      `--chunked-input-limit=${16 * 1024 * 1024}`,
      // A keep-alive connection to a worker with one thread would block every other client.
      "--add-header=Connection: close",
      // Finish what was begun, then end.
      "--hook-master-start=unix_signal:15 gracefully_kill_them_all",
      "--worker-reload-mercy=50",
      // Seconds after which a request that hangs costs its worker.
      "--harakiri=300",
      "--log-x-forwarded-for",
      ...more,
      ...(loadPolicies ? [`--set=load-policies=${loadPolicies}`] : []),
      `--set=application=${application}`,
    ],
  };
}

/**
 * A program that takes its work from the queue. Its pods keep their names, by which the others know it: a pod that is
 * replaced takes up the queue of the one before, and is no further service in the lists. It does not scale by itself: a
 * pod that is taken away loses what it had begun.
 */
export function consumer(command: string[], options: Omit<Workload, "command"> = {}): Workload {
  return {
    kind: "StatefulSet",
    scales: "by hand",
    consumer: true,
    // oslo.service waits for 60 s for what has been begun.
    gracePeriod: 75,
    ...options,
    command: () => command,
  };
}
