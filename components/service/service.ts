import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { readsAnother } from "../../releases/catalogue/check-policies";
import type { Policies } from "../../releases/catalogue/policies";
import type { Release } from "../../releases/versions";
import { HelmChart, type KubeObject, type Patch, WORKLOADS } from "../chart";
import type { Cache, Database, InternalAuthority, Queue } from "../infrastructure";
import { ownChart } from "../infrastructure/charts";
import { createCredentials, type Credentials } from "../infrastructure/credentials";
import type { GatewayReference } from "../infrastructure/gateway";
import { labelsOf } from "../infrastructure/labels";
import { cachePolicies, cacheUsers } from "./cache-access";
import { checkGiven, objectsCheck } from "./check";
import type { Configuration } from "./configuration";
import { hasUser, mainWorkload, type ServiceDescription } from "./description";
import { filledSecret } from "./filled-secret";
import type { GatewayCa } from "./gateway-ca";
import { hostDatabasePolicies } from "./host-network";
import { decoupleJobs } from "./job-config";
import { limitsSecrets } from "./limits";
import type { DatabaseMetrics } from "./metrics";
import { withProgramFolders } from "./program-folders";
import { reconfiguredComponents } from "./reconfigured";
import { internalUrl } from "./service-url";
import { serviceValues } from "./service-values";
import type { Exposure, Surroundings } from "./surroundings";
import type { ResourceValues } from "./values";

/** What every OpenStack service needs to know. Each one's own args say which options it has. */
export interface OpenStackServiceArgs<Options = Configuration> {
  namespace: string;
  /** OpenStack release, see releases/versions.ts. */
  release: Release;
  /** Image with the virtual environment at /var/lib/openstack, see releases/images.ts. */
  image: string;
  /** Image of HAProxy 3, in which requests wait for an API that is busy. Default: they wait in the API itself. */
  proxyImage?: string;
  /** Region of the endpoints. */
  region: string;
  /** URL for clients, without path: https://image.cloud.example.org, http://172.30.0.1:30292. */
  publicUrl: string;
  /** Port of every node that leads to the API. Default: none. */
  nodePort?: number;
  /** What leads to the API under the host of `publicUrl`. Default: something that others take care of. */
  gateway?: GatewayReference;
  /** The CA of the public endpoints. Default: a public CA. */
  gatewayCa?: GatewayCa;
  /** What must be there before a gateway can lead to it: the definitions of the Gateway API. Default: they are. */
  routesAfter?: pulumi.Resource[];
  /** The same for the service's further workloads that clients use, by their names, such as novncproxy. */
  exposed?: Record<string, Exposure>;
  /** Bounds of the autoscaler of each workload that scales. */
  replicas: { min: number; max: number };
  /** Worker processes of each API pod. Default: 1. */
  workers?: number;
  database: Database;
  queue: Queue;
  cache: Cache;
  /** Vouches for the services to each other, which speak TLS then. Default: they do not. Needs `proxyImage`. */
  internalTls?: InternalAuthority;
  /** Whether its APIs log CADF audit events. Default: false. */
  audit?: boolean;
  /** Default: text. */
  logFormat?: "text" | "json";
  /** Age at which records of deleted resources are purged, if the service keeps any. Default: depends on the service. */
  purgeAfterDays?: number;
  /** Saves the databases before they change. Default: nobody does. */
  backups?: ServiceBackups;
  /** The identity service; only Keystone itself has none. */
  keystone?: IdentityService;
  /** What must be ready before its workloads start, beside its accounts and Keystone. */
  after?: pulumi.Input<pulumi.Resource[]>;
  /** Services in which its Jobs make things: they wait for these as for Keystone. */
  uses?: Pick<OpenStackService, "ready">[];
  /** Secrets of other services that its pods read, by their names: pods wait for them, and are replaced with them. */
  reads?: Record<string, Credentials>;
  /**
   * Configuration file -> group -> option -> value, over all defaults. What the release does not know is refused, and
   * secrets.
   */
  config?: Options;
  /** The same, over `config`, for what this project does not know, such as a plugin's options. Secrets are refused. */
  unchecked?: Configuration;
  /**
   * Name of a rule -> who may do it, over the service's own defaults: https://docs.openstack.org/oslo.policy/latest/. What
   * the release does not know is refused, and what nobody could fulfil.
   */
  policies?: Policies;
  /** What a container asks for. Default: 200m, 256Mi. */
  requests?: { cpu: string; memory: string };
  /** Percent of the requested CPU above which the autoscaler makes more pods. Default: 80. */
  autoscaleAt?: number;
  /** Requests and limits of the workloads' containers, over the defaults. */
  resources?: ResourceValues;
  /** Keep what volumes and filled Secrets hold when the stack is destroyed. Default: true. */
  retain?: boolean;
  /** StorageClass of the volumes. Default: the cluster's. */
  storageClass?: string;
  /** Applied to the objects of charts/openstack-service. */
  patches?: Patch[];
}

/** What a service needs of `Backups`. */
export interface ServiceBackups {
  readonly ready: pulumi.Output<pulumi.Resource[]>;
  restoreOf(service: string): string | undefined;
  jobsRestoreOf(service: string, owner?: string): string | undefined;
}

/** What the other services need of Keystone. */
export interface IdentityService extends pulumi.Resource {
  /** What must be ready for it to answer. */
  readonly ready: pulumi.Output<pulumi.Resource[]>;
  readonly internalUrl: string;
  readonly publicUrl: string;
  /** Secret with the administrator's password under `password`. */
  readonly adminSecret: string;
}

const chart = ownChart("openstack-service");

/** One OpenStack service: its accounts, its own secrets, and the objects of charts/openstack-service. */
export class OpenStackService extends pulumi.ComponentResource {
  readonly release: Release;
  readonly image: string;
  /** URL for clients, without path. */
  readonly publicUrl: string;
  /** URL for pods, without path. */
  readonly internalUrl: string;
  /** URLs for pods by service type, as the catalogue has them. */
  readonly endpoints: Record<string, string>;
  /** What must be ready for the service to be. */
  readonly ready: pulumi.Output<pulumi.Resource[]>;
  /** Settles once the objects of the service are made that wait for nothing. */
  readonly prepared: Promise<void>;
  /** Name of the service, of its user and its accounts. */
  readonly service: string;
  /** What differs from the service's own rules on who may do what. */
  readonly policies: Policies;
  /** What monitoring reads from its databases. */
  readonly metrics?: DatabaseMetrics;
  readonly cache: Cache;
  private rendered: KubeObject[] | undefined;
  private readonly own = new Map<string, Credentials>();

  constructor(
    kind: string,
    name: string,
    description: ServiceDescription,
    given: OpenStackServiceArgs<object>,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(`genestack:openstack:${kind}`, name, {}, opts);
    // A service's own types have no index signature, which those for any service have.
    const args = given as OpenStackServiceArgs;
    this.service = description.name;
    // A policy file that the user's options name replaces the built-in policies.
    const hasOwnFile = readsAnother({ service: description.name, config: args.config });
    this.policies = { ...(hasOwnFile ? {} : description.policies), ...args.policies };
    this.metrics = description.metrics;
    this.cache = args.cache;
    this.release = args.release;
    this.image = args.image;
    this.publicUrl = args.publicUrl;
    this.internalUrl = internalUrl(description, args, { workload: mainWorkload(description) });
    this.endpoints = Object.fromEntries(
      description.catalog.map((entry) => [entry.type, internalUrl(description, args, entry)]),
    );
    const checkObjects = objectsCheck(description, args, this, checkGiven(description, args, this));
    const accounts = this.createAccounts(description, args);
    const secrets = this.createSecrets(description, args);
    const reads = Object.entries({ ...args.reads, ...args.cache.secrets });
    const values = serviceValues(
      description,
      surroundings(description, { ...args, policies: this.policies }, accounts),
    );
    const before = {
      accounts: [
        ...accounts.ready,
        ...secrets.ready,
        ...reads.map(([, { secret }]) => secret),
        ...createCertificate(description, args),
      ],
      backups: pulumi.output(args.backups?.ready ?? []),
      keystone: pulumi.output(args.keystone?.ready ?? []),
      used: pulumi.all((args.uses ?? []).map(({ ready }) => ready)).apply((all) => all.flat()),
      others: pulumi.output(args.after ?? []),
      routes: args.routesAfter ?? [],
    };
    const cacheClients = cacheUsers(description, values, args.cache);
    const objects = new HelmChart(
      `${name}-chart`,
      {
        chart,
        releaseName: description.name,
        namespace: args.namespace,
        values: withProgramFolders(values),
        patches: args.patches,
        transformers: { resources: hostDatabasePolicies(values, args.database) },
        // After the patches: one that opens all of a service's NetworkPolicies must not open memcached.
        postRender: (objects, rendered) => [
          ...decoupleJobs(objects, description),
          // A patch may give a pod a use for the cache.
          ...cachePolicies(args.cache, description.name, [
            ...new Set([...cacheClients, ...reconfiguredComponents(rendered, objects)]),
          ]),
        ],
        check: (objects) => {
          this.rendered = objects;
          checkObjects(objects);
        },
        secretVersions: {
          ...accounts.versions,
          ...secrets.versions,
          ...Object.fromEntries(reads.map(([name, { version }]) => [name, version])),
        },
      },
      { parent: this, transformations: [startAfter(before, Object.keys(description.migrations))] },
    );
    this.ready = objects.ready;
    this.prepared = objects.prepared;
    this.registerOutputs({ release: this.release, image: this.image, publicUrl: this.publicUrl });
  }

  /** The objects of the service, patched; undefined before they are rendered, and where they cannot be. */
  get objects(): KubeObject[] | undefined {
    return this.rendered;
  }

  /** One of the service's own secrets. */
  protected credentials(secret: string): Credentials {
    return this.own.get(secret)!;
  }

  private createAccounts(description: ServiceDescription, args: OpenStackServiceArgs) {
    const { name, databases, messaging, perProcessQueues } = description;
    const names = Object.keys(databases);
    const database = names.length > 0 ? args.database.account(name, names, { parent: this }) : undefined;
    const queue = messaging ? args.queue.account(name, { parent: this }, perProcessQueues) : undefined;
    const identity =
      args.keystone && hasUser(description) ? this.createPassword(name, "keystone", args) : undefined;
    return {
      database,
      queue,
      ready: [...(database?.ready ?? []), ...(queue?.ready ?? []), ...(identity ? [identity.secret] : [])],
      versions: {
        ...(database
          ? { [database.secretName]: versionOf(database, args.backups?.jobsRestoreOf(name)) }
          : {}),
        ...(queue ? { [queue.secretName]: queue.version } : {}),
        ...(identity
          ? { [`${name}-keystone`]: versionOf(identity, args.backups?.jobsRestoreOf(name, "keystone")) }
          : {}),
      },
    };
  }

  private createSecrets(description: ServiceDescription, args: OpenStackServiceArgs) {
    const { name } = description;
    const secrets = { ...description.secrets, ...limitsSecrets(description) };
    const ofUsers = Object.values(description.identity?.users ?? {}).map(({ secret }) => secret);
    const ready: pulumi.Resource[] = [];
    const versions: Record<string, pulumi.Output<string>> = {};
    for (const [part, kind] of Object.entries(secrets)) {
      if (kind === "filled") {
        const { namespace, retain = true } = args;
        const metadata = { name: `${name}-${part}`, namespace, labels: labelsOf(name, name, part) };
        ready.push(filledSecret(metadata, { retain, parent: this }));
        continue;
      }
      const credentials = this.createPassword(name, part, args);
      this.own.set(part, credentials);
      ready.push(credentials.secret);
      // A restore of Keystone can bring back a user's old password, or remove the user.
      const restore = ofUsers.includes(part) ? args.backups?.jobsRestoreOf(name, "keystone") : undefined;
      versions[`${name}-${part}`] = versionOf(credentials, restore);
    }
    return { ready, versions };
  }

  private createPassword(service: string, part: string, { namespace }: OpenStackServiceArgs): Credentials {
    const secretName = `${service}-${part}`;
    const labels = labelsOf(service, service, part);
    return createCredentials(secretName, { secretName, namespace, labels }, { parent: this });
  }
}

/** Whoever has the account starts again with another password, and with other data behind it. */
const versionOf = ({ version }: { version: pulumi.Output<string> }, restore: string | undefined) =>
  restore === undefined ? version : pulumi.interpolate`${version}, ${restore}`;

/** The Secret with the certificate of the service's own Services. */
const certificateOf = ({ name }: ServiceDescription) => `${name}-tls`;

/** What must be ready before a pod of the service can speak TLS. */
function createCertificate(
  description: ServiceDescription,
  { namespace, internalTls, proxyImage }: OpenStackServiceArgs,
): pulumi.Resource[] {
  if (!internalTls) return [];
  const { name, workloads } = description;
  if (!proxyImage)
    throw new UserError(`${name} has internalTls but no proxyImage`, {
      why: "HAProxy terminates TLS for the service",
      remedy: "set proxyImage, or remove internalTls",
    });
  const services = Object.keys(workloads).filter((workload) => workloads[workload]!.port);
  // cert-manager refuses a certificate without names.
  if (services.length === 0) return internalTls.ready;
  const names = services.map((workload) => `${name}-${workload}`);
  const { ready } = internalTls.certificate(certificateOf(description), namespace, names);
  return [...internalTls.ready, ready];
}

function surroundings(
  description: ServiceDescription,
  args: OpenStackServiceArgs,
  { database, queue }: Pick<Surroundings, "database" | "queue">,
): Surroundings {
  const { namespace, release, image, region, publicUrl, nodePort, gateway, exposed, keystone } = args;
  const { replicas, resources, requests, autoscaleAt, internalTls } = args;
  return {
    ...{ namespace, release, image, region, publicUrl, nodePort, gateway, exposed },
    ...{ replicas, resources, requests, autoscaleAt },
    proxyImage: args.proxyImage,
    audit: args.audit,
    logFormat: args.logFormat,
    volumes: { storageClass: args.storageClass, retain: args.retain },
    workers: args.workers ?? 1,
    config: args.config ?? {},
    unchecked: args.unchecked,
    policies: args.policies,
    restore: args.backups?.restoreOf(description.name),
    database,
    queue,
    cache: args.cache,
    internalTls: internalTls && {
      certificate: certificateOf(description),
      trust: { services: internalTls.trust, database: args.database.trust },
      issuer: internalTls.issuer,
    },
    gatewayCa: args.gatewayCa,
    keystone: keystone && {
      internalUrl: keystone.internalUrl,
      publicUrl: keystone.publicUrl,
      adminSecret: keystone.adminSecret,
      accountSecret: `${description.name}-keystone`,
    },
  };
}

/** What must be ready before pods start. */
interface Before {
  accounts: pulumi.Resource[];
  backups: pulumi.Output<pulumi.Resource[]>;
  keystone: pulumi.Output<pulumi.Resource[]>;
  used: pulumi.Output<pulumi.Resource[]>;
  others: pulumi.Output<pulumi.Resource[]>;
  /** Before routes of a gateway. */
  routes: pulumi.Resource[];
}

/**
 * Migrations need the accounts and a restore point, and may run while Keystone starts; other Jobs need Keystone as well, and
 * workloads all of it. (`dependsOn` of a component does not reach its children.)
 */
function startAfter(before: Before, migrations: string[]): pulumi.ResourceTransformation {
  return ({ props: { kind, metadata }, props, opts }) => {
    if (kind === "HTTPRoute" || kind === "BackendTLSPolicy")
      return { props, opts: pulumi.mergeOptions(opts, { dependsOn: before.routes }) };
    if (!WORKLOADS.has(kind) && !/^(Cron)?Job$/.test(kind)) return undefined;
    const migrates = kind === "Job" && migrations.includes(metadata.labels?.["app.kubernetes.io/component"]);
    const { dependsOn = [] } = opts as { dependsOn?: pulumi.Resource[] };
    const all = pulumi
      .all([
        before.backups,
        ...(migrates ? [] : [before.keystone, before.used]),
        WORKLOADS.has(kind) ? before.others : [],
      ])
      .apply((further) => [...dependsOn, ...before.accounts, ...further.flat()]);
    return { props, opts: { ...opts, dependsOn: all } };
  };
}
