import * as pulumi from "@pulumi/pulumi";
import { deferred } from "../lib/deferred";
import { type Footprint, footprintOf } from "../settings/footprints";
import type { Settings } from "../settings/schema";
import { checkTogether } from "../settings/together";
import { awaitRollouts, failUpdate, type KubeObject } from "./chart";
import { bindCluster, type Target } from "./cluster/bind";
import { cloudType } from "./cluster/deployed";
import { guardDestroy } from "./cluster/destroy-guard";
import { guardDatabasePasswords, refuseImpossibleChanges } from "./infrastructure";
import { createBackups } from "./install/backups";
import { checkUpdate, type Declared, smallObjectsCreated } from "./install/checks";
import { createGateway } from "./install/gateway";
import { handOverNodes } from "./install/hand-over-nodes";
import { pullImages } from "./install/image-pull-secret";
import { checkCeph, declareResources, registerObjectStorage } from "./install/jobs";
import { createMonitoring } from "./install/monitoring";
import { after, createFoundation } from "./install/namespaces";
import { installOperators } from "./install/operators";
import { placePods } from "./install/place-pods";
import { installCache, installDatabase, installQueue, installTokenCache } from "./install/servers";
import { installServices } from "./install/services";
import {
  type Cluster,
  fixedVolumes,
  type Objects,
  reapplyUnrecordedChanges,
  rerunSupersededJobs,
  unrecordedVersion,
} from "./preflight";
import { warnOfBrokenRules } from "./production-rules";

export interface CloudArgs {
  /** Those of a stack file, or `cloudSettings` of a program's own. */
  settings: Settings;
  /** Sizes and counts. Default: those that the settings name. */
  footprint?: Footprint;
}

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
    const spec = { settings, footprint };
    checkTogether(settings, footprint);
    const { provider, target } = bindCluster(name, settings.moveToCluster, opts);
    // Every resource waits for the checks, so that a mistake stops the program before anything is applied.
    const declared = deferred<Declared>();
    const checked = checkUpdate(name, spec, target, declared.promise, opts).catch(failUpdate);
    super(
      cloudType,
      name,
      {},
      {
        ...pulumi.mergeOptions(opts, {
          providers: [provider],
          dependsOn: checked.then<pulumi.Resource[], never>(() => []),
        }),
        transformations: [
          ...(opts.transformations ?? []),
          ...transformations(settings, target, checked, declared.promise),
        ],
      },
    );

    const foundation = createFoundation(settings, target, this);
    const operators = installOperators(spec, foundation, smallObjectsCreated(checked, declared.promise));
    const { internalTls } = operators;
    const database = installDatabase(spec, operators, foundation);
    const queue = installQueue(spec, operators, foundation);
    const cache = installCache(spec, operators, foundation);
    const tokenCache = installTokenCache(spec, operators, foundation);
    const backups = createBackups(
      spec,
      { database, cache, tokenCache, hasData: mayHaveData(checked) },
      after(foundation),
    );
    const gateway = createGateway(settings, operators, after(foundation));
    const ceph = checkCeph(spec, after(foundation));
    const services = installServices(
      spec,
      { database, queue, cache, tokenCache, backups, gateway, internalTls, ceph },
      foundation,
    );
    registerObjectStorage(spec, { services, backups, internalTls }, after(foundation));
    declareResources(spec, { services, backups, internalTls }, after(foundation));
    if (settings.monitoring.enabled)
      createMonitoring(spec, { database, queue, services, internalTls }, operators.mariadb, foundation);
    declared.resolve({ database, queue, cache, services });

    this.adminPassword = services.keystone?.adminPassword;
    this.gatewayAddresses = gateway?.addresses ?? pulumi.output([]);
    for (const [name, { release, image, publicUrl }] of Object.entries(services)) {
      if (publicUrl) this.endpoints[name] = name === "keystone" ? `${publicUrl}/v3` : publicUrl;
      this.components[name] = { release, image };
    }
    const binding = target.then(({ binding }) => binding);
    void binding.then(({ cluster }) => cluster && guardDestroy(cluster, this, foundation.namespace));
    this.registerOutputs({ endpoints: this.endpoints, components: this.components, binding });
  }
}

/** What applies to every object of the cloud, whichever component creates it. */
function transformations(
  settings: Settings,
  target: Promise<Target>,
  checked: Promise<Cluster | undefined>,
  declared: Promise<Declared>,
): pulumi.ResourceTransformation[] {
  const objects = objectsOf(target, checked);
  return [
    refuseImpossibleChanges(
      () => checked.then((cluster) => (cluster ? fixedVolumes(cluster) : {})),
      async (object) => unrecordedVersion(object, await objects),
    ),
    awaitRollouts(
      async () => (await target).flags ?? [],
      async () => (await objects).live,
    ),
    guardDatabasePasswords(async () => (await objects).live),
    handOverNodes(target, checked, declared),
    pullImages(settings),
    placePods(settings),
    ...(settings.footprint === "base" ? [warnOfBrokenRules] : []),
    rerunSupersededJobs(jobsOf(checked)),
    reapplyUnrecordedChanges(objects),
  ];
}

/** The cloud itself reports a failed check. */
const jobsOf = (checked: Promise<Cluster | undefined>): Promise<KubeObject[]> =>
  checked.then(
    (cluster) => cluster?.jobs ?? [],
    () => [],
  );

const objectsOf = (target: Promise<Target>, checked: Promise<Cluster | undefined>): Promise<Objects> =>
  Promise.all([target, checked]).then(
    ([{ recorded = [] }, cluster]) => ({
      recorded,
      live: [cluster?.workloads, cluster?.daemonSets, cluster?.servers].flatMap((some) => some ?? []),
    }),
    () => ({ recorded: [], live: [] }),
  );

/** False only if the cluster is known to have no volume of the cloud. */
const mayHaveData = (checked: Promise<Cluster | undefined>): Promise<boolean> =>
  checked.then(
    (cluster) => cluster === undefined || cluster.claims.length > 0,
    () => true,
  );
