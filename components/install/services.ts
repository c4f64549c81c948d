import { isIPv4 } from "node:net";
import { deferred } from "../../lib/deferred";
import type { Config } from "../../releases/catalogue/types";
import { images } from "../../releases/images";
import { addresses } from "../../settings/addresses";
import type { Spec } from "../../settings/footprints";
import { imageOf, releaseOf } from "../../settings/images";
import type { ServiceName, Settings } from "../../settings/schema";
import type { Backups } from "../backup";
import type { CephCheck } from "../ceph/check";
import { usedPools } from "../ceph/pools";
import type { Cache, Database, GatewayReference, InternalAuthority, Queue } from "../infrastructure";
import * as openstack from "../openstack";
import { definitions } from "../openstack/definitions";
import type { InstallContext } from "../service/install-context";
import type { OpenStackService } from "../service/service";
import type { Exposure } from "../service/surroundings";
import { gatewayCaOf, type WayIn } from "./gateway";
import { type Foundation, priorityClassName } from "./namespaces";

/** What the services depend on. */
export interface Infrastructure {
  database: Database;
  queue: Queue;
  cache: Cache;
  /** For Keystone and Horizon. */
  tokenCache?: Cache;
  backups?: Backups;
  /** The CA for TLS between the services. Default: they do not use TLS. */
  internalTls?: InternalAuthority;
  gateway?: WayIn;
  /** Services that use Ceph do not change until it has passed. */
  ceph?: CephCheck;
}

export type Services = Partial<Record<ServiceName, OpenStackService>> & {
  keystone?: openstack.Keystone;
  neutron?: openstack.Neutron;
};

/** Installs the services that the settings name, each after those that it requires. */
export function installServices(
  spec: Spec,
  infrastructure: Infrastructure,
  foundation: Foundation,
): Services {
  const { settings } = spec;
  const { parent, namespace, priorityClass } = foundation;
  const services: Services = {};
  const all = deferred<OpenStackService[]>();
  const context: Omit<InstallContext<Spec>, keyof Spec | "catalog"> = {
    args: (name) => ({ ...commonArgs(name, spec, infrastructure), keystone: services.keystone! }),
    opts: { parent, dependsOn: [namespace] },
    infrastructure: { priorityClassName, opts: { parent, dependsOn: [namespace, priorityClass] } },
    get: <Service>(name: ServiceName) => {
      if (!services[name]) throw new Error(`${name} is not installed yet; list it under requires`);
      return services[name] as Service;
    },
    all: all.promise,
    publicUrlOf: (name) => exposures(name, settings)[0]![1].publicUrl,
  };
  for (const { name, kind } of definitions.filter(({ name }) => settings.services.includes(name))) {
    const catalog = Object.values(services).filter(({ endpoints }) => Object.keys(endpoints).length > 0);
    Object.assign(services, { [name]: openstack[kind].install({ ...spec, ...context, catalog }) });
  }
  all.resolve(Object.values(services));
  return services;
}

const tokenCacheClients: ServiceName[] = ["keystone", "horizon"];

function commonArgs<Name extends ServiceName>(
  name: Name,
  { settings, footprint }: Spec,
  { gateway, ceph, tokenCache, ...infrastructure }: Infrastructure,
): openstack.OpenStackServiceArgs<Config<Name>> {
  const { replicas = footprint.service, config, policies, unchecked, resources, patches } = settings[name];
  const [main, ...others] = exposures(name, settings, gateway?.reference);
  const usesCeph = usedPools({ settings, footprint }).some(({ service }) => service === name);
  return {
    ...infrastructure,
    ...(tokenCache && tokenCacheClients.includes(name) && { cache: tokenCache }),
    ...(ceph && usesCeph && { uses: [ceph] }),
    ...(main?.[1] ?? { publicUrl: "" }),
    exposed: Object.fromEntries(others),
    gatewayCa: gatewayCaOf(settings),
    routesAfter: gateway?.definitions,
    namespace: "openstack",
    region: settings.region,
    release: releaseOf(settings, name),
    image: imageOf(settings, name),
    proxyImage: images(settings.imageRegistry).haproxy,
    audit: settings.audit,
    logFormat: settings.logFormat,
    purgeAfterDays: (settings[name] as { purgeAfterDays?: number }).purgeAfterDays,
    replicas,
    workers: footprint.workers,
    requests: footprint.requests,
    autoscaleAt: settings[name].autoscaleAt ?? footprint.autoscaleAt,
    storageClass: settings.storageClass || undefined,
    retain: settings.retainData,
    // Checked when the settings were read, against the release that is deployed.
    config: config as Config<Name> | undefined,
    policies,
    unchecked,
    resources,
    patches,
  };
}

/**
 * Where clients find the workloads of a service, that of the service itself first: by name through the cluster's
 * gateway, or on ports of the nodes, where the domain is an address. None of a service without an API.
 */
function exposures(
  service: ServiceName,
  { domain }: Settings,
  gateway?: GatewayReference,
): [string, Exposure][] {
  return Object.entries(addresses[service]).map(([workload, { nodePort, host }]) => [
    workload,
    isIPv4(domain)
      ? { publicUrl: `http://${domain}:${nodePort}`, nodePort }
      : { publicUrl: `https://${host}.${domain}`, gateway },
  ]);
}
