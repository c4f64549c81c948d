import * as pulumi from "@pulumi/pulumi";
import { images } from "../releases/images";
import { type Footprint, footprintOf } from "../settings/footprints";
import { checkNodeLabels } from "../settings/node-labels";
import type { Settings } from "../settings/schema";
import { checkTogether } from "../settings/together";
import { allRendered, awaitRollouts, registerObject } from "./chart";
import {
  Cache,
  Database,
  InternalAuthority,
  MariadbOperator,
  Queue,
  RabbitmqOperators,
  refuseImpossibleChanges,
} from "./infrastructure";
import { createBackups } from "./install/backups";
import { bindCluster, checkMoved, type Target } from "./cluster/bind";
import { cloudType } from "./cluster/deployed";
import { guardDestroy } from "./cluster/destroy-guard";
import { awaitDependencies } from "./cluster/dependencies";
import { type Controllers, createControllers } from "./install/controllers";
import { createGateway } from "./install/gateway";
import { pullImages, pullSecret, pullSecretName } from "./install/image-pull-secret";
import { createMonitoring } from "./install/monitoring";
import { monitoringNamespace, type NamespaceName, namespaceObject } from "./infrastructure/namespace";
import { checkServices } from "./openstack";
import { placePods } from "./install/place-pods";
import { fixedVolumes, preflight } from "./preflight";
import { warnOfBrokenRules } from "./production-rules";
import { hasLog } from "./backup/target";
import { createServices } from "./install/services";

export interface CloudArgs {
  /** Those of a stack file, or `cloudSettings` of a program's own. */
  settings: Settings;
  /** Sizes and counts. Default: those that the settings name. */
  footprint?: Footprint;
}

/** Of database, queue, cache, the operators, OVN and node agents. */
const priorityClassName = "openstack-infrastructure";

/** An OpenStack cloud on Kubernetes. */
export class Cloud extends pulumi.ComponentResource {
  /** Public URL of each service. */
  readonly endpoints: Record<string, string> = {};
  /** OpenStack release and image of each service. */
  readonly components: Record<string, { release: string; image: string }> = {};
  /** Password of the user `admin`. Secret output; undefined without Keystone. */
  readonly adminPassword: pulumi.Output<string> | undefined;

  /** What the domain's names are to lead to in the DNS; none without a gateway of this stack. */
  readonly gatewayAddresses: pulumi.Output<string[]>;

  constructor(name: string, args: CloudArgs, opts: pulumi.ComponentResourceOptions = {}) {
    const { settings, footprint = footprintOf(settings) } = args;
    checkTogether(settings, footprint);
    checkNodeLabels(settings);
    const { provider, target } = bindCluster(name, settings.moveToCluster, opts);
    const inspected = Promise.all([target, awaitDependencies(name, opts)]).then(([{ flags }, isPrepared]) =>
      preflight({ settings, footprint }, flags, isPrepared),
    );
    // The charts are asked for below, in this constructor. The cloud's resources wait for all of them, so that a chart
    // or patch that is wrong, services that do not fit together, or a cluster that lacks something stop the program before
    // anything is applied.
    let check = () => {};
    const checked = Promise.resolve().then(() => Promise.all([inspected, allRendered(check)]));
    const rendered = checked.then((): pulumi.Resource[] => []);
    const volumesWithoutGrowth = async () => {
      const [cluster] = await checked;
      return cluster ? fixedVolumes(cluster) : {};
    };
    super(
      cloudType,
      name,
      {},
      {
        ...pulumi.mergeOptions(opts, { providers: [provider], dependsOn: rendered }),
        transformations: [
          ...(opts.transformations ?? []),
          refuseImpossibleChanges(volumesWithoutGrowth),
          awaitRollouts(async () => (await target).flags ?? []),
          pullImages(settings),
          placePods(settings, priorityClassName),
          ...(settings.footprint === "base" ? [warnOfBrokenRules] : []),
        ],
      },
    );
    const chosen = { settings, footprint };
    const image = images(settings.imageRegistry);
    const openstack = this.createNamespace("openstack", settings, target);
    const priority = this.createPriority();
    const on = (...needed: (pulumi.Resource | undefined)[]) => ({
      parent: this,
      dependsOn: [openstack, priority, ...needed].filter((one) => one !== undefined),
    });
    // Pulumi writes its whole state before and after every object, and half of it are the operators' definitions: the
    // hundreds of small objects that wait for nothing are made before them.
    let prepared: Promise<void>[] = [];
    const small = rendered.then(
      () => Promise.all(prepared),
      () => [],
    );
    const operators = this.createNamespace("operators", settings);
    const controllersAfter = small.then((): pulumi.Resource[] => [operators, priority]);
    const controllers = createControllers(chosen, priorityClassName, {
      parent: this,
      dependsOn: controllersAfter,
    });
    const internalTls = this.createInternalAuthority(settings, controllers);
    const { mariadbOperator, rabbitmqOperators } = this.createOperators(
      chosen,
      controllersAfter,
      internalTls?.trust,
    );
    const { maxConnections = footprint.database.maxConnections } = settings.database;
    const database = new Database(
      "database",
      {
        ...serversOf(chosen, "database"),
        ...{ image: image.mariadb, maxConnections },
        log: settings.backup.target && hasLog(settings.backup.target),
        proxy: { image: image.haproxy, ...settings.database.proxy },
      },
      on(mariadbOperator),
    );
    const queueCertificate = internalTls?.certificate("queue-tls", "openstack", ["queue"]);
    const queue = new Queue(
      "queue",
      {
        ...{ ...serversOf(chosen, "queue"), image: image.rabbitmq, certificate: queueCertificate?.secret },
        notifications: settings.services.includes("ceilometer") ? "ceilometer" : undefined,
      },
      on(rabbitmqOperators, queueCertificate?.ready),
    );
    const { replicas = footprint.cache.replicas, memory = footprint.cache.memory, patches } = settings.cache;
    // Its pods are replaced long before that.
    const cacheCertificate = internalTls?.certificate("cache-tls", "openstack", ["cache"], 5);
    const cache = new Cache(
      "cache",
      {
        ...{ namespace: "openstack", priorityClassName },
        ...{ image: image.memcached, replicas, memory, patches },
        proxyImage: image.haproxy,
        tls: internalTls && {
          ...{ proxyImage: image.haproxy, certificate: cacheCertificate!.secret, trust: internalTls.trust },
        },
      },
      on(cacheCertificate?.ready),
    );
    const hasData = checked.then(
      ([cluster]) => cluster === undefined || cluster.claims.length > 0,
      () => true,
    );
    const backups = createBackups(chosen, { database, cache, hasData }, on());
    const gateway = createGateway(settings, controllers, on());
    const services = createServices({
      ...chosen,
      ...{ openstack, priority, database, queue, cache, backups, gateway, internalTls },
      ...{ priorityClassName, parent: this },
    });
    if (settings.monitoring.enabled) {
      const namespace = this.createNamespace(monitoringNamespace, settings);
      createMonitoring(chosen, { database, queue, services, internalTls }, on(namespace, mariadbOperator));
    }
    prepared = Object.values(services).map((service) => service.prepared);
    const { region } = settings;
    const { keystone } = services;
    check = () =>
      checkServices({ region, database, queue, cache, keystone, services: Object.values(services) });

    this.adminPassword = keystone?.adminPassword;
    this.gatewayAddresses = gateway?.addresses ?? pulumi.output([]);
    for (const [name, { release, image, publicUrl }] of Object.entries(services)) {
      if (publicUrl) this.endpoints[name] = name === "keystone" ? `${publicUrl}/v3` : publicUrl;
      this.components[name] = { release, image };
    }
    const binding = target.then(({ binding }) => binding);
    void binding.then(({ cluster }) => cluster && guardDestroy(cluster, this, openstack));
    this.registerOutputs({ endpoints: this.endpoints, components: this.components, binding });
  }

  private createOperators(
    { settings, footprint }: Required<CloudArgs>,
    dependsOn: Promise<pulumi.Resource[]>,
    trust: string | undefined,
  ) {
    const image = images(settings.imageRegistry);
    const opts = { parent: this, dependsOn };
    const common = { namespace: "operators", priorityClassName };
    const { mariadbOperator: mariadb, rabbitmqOperators: rabbitmq } = settings;
    return {
      mariadbOperator: new MariadbOperator(
        "mariadb-operator",
        {
          ...common,
          image: image.mariadbOperator,
          clusterDomain: settings.clusterDomain,
          replicas: mariadb.replicas ?? footprint.operators,
          patches: mariadb.patches,
        },
        opts,
      ),
      rabbitmqOperators: new RabbitmqOperators(
        "rabbitmq-operators",
        {
          ...{ ...common, trust },
          images: { cluster: image.rabbitmqClusterOperator, topology: image.messagingTopologyOperator },
          replicas: rabbitmq.replicas ?? footprint.operators,
          patches: rabbitmq.patches,
        },
        opts,
      ),
    };
  }

  /** What vouches for the services to each other, where they speak TLS. */
  private createInternalAuthority(
    { internalTls, clusterDomain }: Settings,
    { certManager }: Controllers,
  ): InternalAuthority | undefined {
    if (internalTls === false) return undefined;
    return new InternalAuthority(
      "internal",
      {
        ...(internalTls === true ? {} : internalTls),
        ...{ namespace: "operators", clients: ["openstack", "operators"] },
        clusterDomain,
      },
      { parent: this, dependsOn: certManager },
    );
  }

  /** A node that comes back may be full of others, which go when a server belongs there. */
  private createPriority(): pulumi.Resource {
    return registerObject(
      priorityClassName,
      {
        ...{
          apiVersion: "scheduling.k8s.io/v1",
          kind: "PriorityClass",
          metadata: { name: priorityClassName },
        },
        // Above ordinary pods, which have 0, and far below Kubernetes' own, which begin at 2,000,000,000.
        value: 1_000_000,
        description: "Infrastructure of the OpenStack services.",
      },
      { parent: this },
    );
  }

  /**
   * With the namespace of the cloud its databases, images and keys go. What is in it waits for the log-in to the registry of
   * images as well, where there is one.
   */
  private createNamespace(
    name: NamespaceName,
    settings: Settings,
    target?: Promise<Target>,
  ): pulumi.Resource {
    const options = { parent: this, retainOnDelete: settings.retainData };
    const namespace = registerObject(name, namespaceObject(name), options);
    if (target) pulumi.all([namespace.metadata, target]).apply(([{ uid }, found]) => checkMoved(uid, found));
    const secret = pullSecret(name, settings);
    return secret
      ? registerObject(`${name}-${pullSecretName}`, secret, { parent: this, dependsOn: namespace })
      : namespace;
  }
}

/** What is said of the database and the queue alike. */
const serversOf = ({ settings, footprint }: Required<CloudArgs>, part: "database" | "queue") => ({
  ...{ namespace: "openstack", priorityClassName },
  replicas: settings[part].replicas ?? footprint[part].replicas,
  storage: {
    size: settings[part].storage?.size ?? footprint[part].storage,
    storageClass: settings.storageClass || undefined,
  },
  retain: settings.retainData,
  resources: { requests: { memory: settings[part].memory ?? footprint[part].memory } },
  patches: settings[part].patches,
});
