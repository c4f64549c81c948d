import * as pulumi from "@pulumi/pulumi";
import { deferred } from "../lib/deferred";
import { type Footprint, footprintOf } from "../settings/footprints";
import type { Settings } from "../settings/schema";
import { checkTogether } from "../settings/together";
import { cloudType } from "./cluster/deployed";
import { guardDestroy } from "./cluster/destroy-guard";
import { createBackups } from "./install/backups";
import { createGateway } from "./install/gateway";
import { pullImages } from "./install/image-pull-secret";
import { checkCeph, declareResources, registerObjectStorage } from "./install/jobs";
import { createMonitoring } from "./install/monitoring";
import { after, createFoundation } from "./install/namespaces";
import { installOperators } from "./install/operators";
import { placePods } from "./install/place-pods";
import { type Declared, renderedObjects, smallObjectsCreated } from "./install/render";
import { installCache, installDatabase, installQueue, installTokenCache } from "./install/servers";
import { installServices } from "./install/services";
import { warnOfBrokenRules } from "./production-rules";
import { beginUpdate } from "./update";

export interface CloudArgs {
  /** From `stackSettings` or `cloudSettings`. */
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
    const update = beginUpdate(name, spec, opts);
    super(
      cloudType,
      name,
      {},
      {
        ...pulumi.mergeOptions(opts, {
          providers: [update.provider],
          dependsOn: update.ready.then<pulumi.Resource[], never>(() => []),
        }),
        // They apply to every object of the cloud, whichever component creates it.
        transformations: [
          ...(opts.transformations ?? []),
          ...update.guards,
          pullImages(settings),
          placePods(settings),
          ...(settings.footprint === "base" ? [warnOfBrokenRules] : []),
          ...update.recoveries,
          ...update.records,
        ],
      },
    );

    const declared = deferred<Declared>();
    const foundation = createFoundation(settings, update.target, this);
    const operators = installOperators(spec, foundation, smallObjectsCreated(update.ready, declared.promise));
    const { internalTls } = operators;
    const database = installDatabase(spec, operators, foundation);
    const queue = installQueue(spec, operators, foundation);
    const cache = installCache(spec, operators, foundation);
    const tokenCache = installTokenCache(spec, operators, foundation);
    const backups = createBackups(
      spec,
      { database, cache, tokenCache, hasData: update.mayHaveData },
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
    update.setRendered(declared.promise.then((components) => renderedObjects(spec, components)));

    this.adminPassword = services.keystone?.adminPassword;
    this.gatewayAddresses = gateway?.addresses ?? pulumi.output([]);
    for (const [name, { release, image, publicUrl }] of Object.entries(services)) {
      if (publicUrl) this.endpoints[name] = name === "keystone" ? `${publicUrl}/v3` : publicUrl;
      this.components[name] = { release, image };
    }
    const binding = update.target.then(({ binding }) => binding);
    void binding.then(({ cluster }) => cluster && guardDestroy(cluster, this, foundation.namespace));
    this.registerOutputs({ endpoints: this.endpoints, components: this.components, binding });
  }
}
