import { isIPv4 } from "node:net";
import * as pulumi from "@pulumi/pulumi";
import type { Config } from "../../releases/catalogue/types";
import { images } from "../../releases/images";
import { addresses } from "../../settings/addresses";
import { computeOf, type Footprint } from "../../settings/footprints";
import { amphoraImageOf, imageOf, libvirtImageOf, monitorsImageOf, releaseOf } from "../../settings/images";
import { networkNodes } from "../../settings/node-labels";
import { type ServiceName, serviceNames, type Settings } from "../../settings/schema";
import type { WayIn } from "./gateway";
import type { Cache, Database, GatewayReference, InternalAuthority, Queue } from "../infrastructure";
import {
  type Backups,
  Barbican,
  Blazar,
  Ceilometer,
  Cinder,
  Cloudkitty,
  Designate,
  Freezer,
  Glance,
  Gnocchi,
  Heat,
  Horizon,
  Ironic,
  Keystone,
  Magnum,
  Masakari,
  Neutron,
  Nova,
  Octavia,
  type OpenStackService,
  Ovn,
  Placement,
  Skyline,
  Zaqar,
} from "../openstack";
import type { Claim } from "../service/description";
import { cephKeys, fileBackends } from "../openstack/cinder/backends";
import type { LdapDomains } from "../openstack/keystone/ldap-domains";
import type { Exposure } from "../service/surroundings";
import { gatewayCaOf, hasVolumeBackups, octaviaProviderOf, volumeBackupOf } from "../service-facts";

/** What the services are made from, and what they stand on. */
export interface Ground {
  settings: Settings;
  footprint: Footprint;
  /** The namespace of the services. */
  openstack: pulumi.Resource;
  /** The class of `priorityClassName`. */
  priority: pulumi.Resource;
  /** Of what other services stand on. */
  priorityClassName: string;
  database: Database;
  queue: Queue;
  cache: Cache;
  /** Saves the databases before services change them. */
  backups?: Backups;
  /** Vouches for the services to each other. Default: they speak no TLS. */
  internalTls?: InternalAuthority;
  /** What leads to them by name. */
  gateway?: WayIn;
  parent: pulumi.Resource;
}

export type Services = Partial<Record<ServiceName, OpenStackService>> & {
  keystone?: Keystone;
  neutron?: Neutron;
};

/** Makes the services that the settings name, each after those that it needs. */
export function createServices(ground: Ground): Services {
  const made: Services = {};
  for (const service of serviceNames)
    if (ground.settings.services.includes(service))
      Object.assign(made, { [service]: create[service](ground, made) });
  return made;
}

/** The settings were read with what each service needs: where it is made, that is there. */
const create: { [Service in ServiceName]: (ground: Ground, made: Services) => Services[Service] } = {
  keystone: (ground, made) => {
    const { services, keystone } = ground.settings;
    const args = {
      services,
      clients: allReady(made),
      // Checked as `config` is.
      domains: keystone.domains as unknown as LdapDomains | undefined,
      identityProviders: keystone.identityProviders,
      apacheImage: images(ground.settings.imageRegistry).apache,
      dashboards: services.includes("horizon")
        ? [exposures("horizon", ground.settings)[0]![1].publicUrl]
        : [],
    };
    return new Keystone("keystone", { ...common("keystone", ground), ...args }, inNamespace(ground));
  },
  glance: (ground, made) => {
    const { stores, storage, webServers } = ground.settings.glance;
    const args = { stores, storage: sharedVolume(ground, storage), webServers };
    return new Glance("glance", { ...withKeystone("glance", ground, made), ...args }, inNamespace(ground));
  },
  placement: (ground, made) =>
    new Placement("placement", withKeystone("placement", ground, made), inNamespace(ground)),
  barbican: (ground, made) =>
    new Barbican("barbican", withKeystone("barbican", ground, made), inNamespace(ground)),
  cinder: (ground, made) => {
    const backup = volumeBackupOf(ground.settings, ground.footprint);
    const args = { backends: volumeBackends(ground), backup };
    return new Cinder("cinder", { ...withKeystone("cinder", ground, made), ...args }, inNamespace(ground));
  },
  neutron: (ground, made) => {
    const network = networkOf(ground);
    const named = ground.settings.services.includes("designate");
    const args = { ...network, named, ovn: createOvn(ground, network) };
    return new Neutron("neutron", { ...withKeystone("neutron", ground, made), ...args }, inNamespace(ground));
  },
  nova: (ground, made) => {
    const { settings, footprint } = ground;
    const { computeGroups, console, migrationNetwork } = settings.nova;
    const compute = computeOf(settings, footprint);
    const backends = settings.services.includes("cinder") ? volumeBackends(ground) : {};
    const args = {
      ...{ computeGroups, console, neutron: made.neutron! },
      bareMetal: settings.services.includes("ironic"),
      reservations: settings.services.includes("blazar"),
      compute: {
        ...{ cephKeys: cephKeys(backends), fileBackends: fileBackends(backends) },
        reservedMemory: footprint.reservedMemory,
        iscsi: Object.values(backends).some(({ type }) => type === "lvm" || type === "driver"),
        clusterDomain: settings.clusterDomain,
        migrationNetwork,
        ...{ ...compute, image: libvirtImageOf(settings) },
      },
    };
    return new Nova("nova", { ...withKeystone("nova", ground, made), ...args }, inNamespace(ground));
  },
  heat: (ground, made) => {
    const { webServers } = ground.settings.heat;
    return new Heat("heat", { ...withKeystone("heat", ground, made), webServers }, inNamespace(ground));
  },
  designate: (ground, made) => {
    const { imageRegistry, domain, designate } = ground.settings;
    const args = {
      bindImage: images(imageRegistry).bind,
      pools: designate.pools,
      nameServers:
        designate.nameServers ?? ([isIPv4(domain) ? "ns.openstack.internal" : `ns.${domain}`] as [string]),
    };
    return new Designate(
      "designate",
      { ...withKeystone("designate", ground, made), ...args },
      inNamespace(ground),
    );
  },
  octavia: (ground, made) => {
    const { octavia, imageRegistry } = ground.settings;
    const amphora = octavia.amphora && {
      ...octavia.amphora,
      image: amphoraImageOf(ground.settings)!,
      valkeyImage: images(imageRegistry).valkey,
      nodes: networkOf(ground).nodes,
    };
    const uses = amphora && [made.glance!, made.neutron!, made.nova!];
    const args = { ...withKeystone("octavia", ground, made), ovn: made.neutron!.ovn, amphora, uses };
    return new Octavia("octavia", args, inNamespace(ground));
  },
  masakari: (ground, made) => {
    const image = monitorsImageOf(ground.settings);
    const monitor = image === undefined ? undefined : { image, nodes: computeOf(ground.settings).nodes };
    const args = { ...withKeystone("masakari", ground, made), monitor, after: made.nova!.ready };
    return new Masakari("masakari", args, inNamespace(ground));
  },
  magnum: (ground, made) => {
    const { managementCluster } = ground.settings.magnum;
    const args = {
      ...withKeystone("magnum", ground, made),
      managementCluster,
      gatewayCa: gatewayCaOf(ground.settings),
      octaviaProvider: octaviaProviderOf(ground.settings),
    };
    return new Magnum("magnum", args, inNamespace(ground));
  },
  ironic: (ground, made) => {
    const { agent, network } = ground.settings.ironic;
    const args = {
      ...withKeystone("ironic", ground, made),
      agent,
      network,
      gatewayCa: gatewayCaOf(ground.settings),
      uses: network && [made.neutron!],
    };
    return new Ironic("ironic", args, inNamespace(ground));
  },
  gnocchi: (ground, made) => {
    const { store, storage } = ground.settings.gnocchi;
    const args = { ...withKeystone("gnocchi", ground, made), store, storage: sharedVolume(ground, storage) };
    return new Gnocchi("gnocchi", args, inNamespace(ground));
  },
  ceilometer: (ground, made) => {
    const { definitions } = ground.settings.ceilometer;
    const compute = { ...computeOf(ground.settings), image: libvirtImageOf(ground.settings) };
    const args = { ...withKeystone("ceilometer", ground, made), definitions, compute };
    return new Ceilometer("ceilometer", args, inNamespace(ground));
  },
  cloudkitty: (ground, made) => {
    const { prices } = ground.settings.cloudkitty;
    const args = { ...withKeystone("cloudkitty", ground, made), prices };
    return new Cloudkitty("cloudkitty", args, inNamespace(ground));
  },
  zaqar: (ground, made) => {
    const args = {
      ...withKeystone("zaqar", ground, made),
      valkeyImage: images(ground.settings.imageRegistry).valkey,
    };
    return new Zaqar("zaqar", args, inNamespace(ground));
  },
  blazar: (ground, made) => new Blazar("blazar", withKeystone("blazar", ground, made), inNamespace(ground)),
  freezer: (ground, made) =>
    new Freezer("freezer", withKeystone("freezer", ground, made), inNamespace(ground)),
  horizon: (ground, made) => {
    const { identityProviders = {} } = ground.settings.keystone;
    const args = {
      ...withKeystone("horizon", ground, made),
      services: inCatalog(made),
      identityProviders: Object.keys(identityProviders),
      volumeBackups: hasVolumeBackups(ground.settings, ground.footprint),
      consoles: ground.settings.nova.console !== "none",
      network: made.neutron && networkOf(ground),
    };
    return new Horizon("horizon", args, inNamespace(ground));
  },
  skyline: (ground, made) => {
    const args = { ...withKeystone("skyline", ground, made), services: inCatalog(made) };
    return new Skyline("skyline", args, inNamespace(ground));
  },
};

/** Options of a service: its objects are made once there is a namespace for them. */
const inNamespace = ({ parent, openstack }: Ground): pulumi.ComponentResourceOptions => ({
  parent,
  dependsOn: [openstack],
});

/** The volume that all pods of a service share, where the settings do not say otherwise. */
const sharedVolume = (
  { footprint }: Ground,
  given: { size?: string; storageClass?: string } | undefined,
): Claim => {
  const { storage: size, accessMode } = footprint.image;
  return { size, accessMode, ...given };
};

/** What is ready once all services are, those included that are made after whoever asks. */
const allReady = (made: Services): pulumi.Output<pulumi.Resource[]> =>
  pulumi
    .output(Promise.resolve().then(() => pulumi.all(Object.values(made).map(({ ready }) => ready))))
    .apply((ready) => ready.flat());

/** What all services are given. */
function common<Service extends ServiceName>(service: Service, ground: Ground) {
  const { settings, footprint, database, queue, cache, backups, internalTls } = ground;
  const own = settings[service];
  const [main, ...others] = exposures(service, settings, ground.gateway?.reference);
  return {
    namespace: "openstack",
    region: settings.region,
    release: releaseOf(settings, service),
    image: imageOf(settings, service),
    proxyImage: images(settings.imageRegistry).haproxy,
    ...(main?.[1] ?? { publicUrl: "" }),
    exposed: Object.fromEntries(others),
    routesAfter: ground.gateway?.definitions,
    replicas: own.replicas ?? footprint.service,
    ...{ workers: footprint.workers, requests: footprint.requests, autoscaleAt: footprint.autoscaleAt },
    ...{ database, queue, cache, backups, internalTls },
    storageClass: settings.storageClass || undefined,
    retain: settings.retainData,
    // Checked when the settings were read, against the release that is deployed.
    config: own.config as Config<Service> | undefined,
    policies: own.policies,
    ...{ unchecked: own.unchecked, resources: own.resources, patches: own.patches },
  };
}

const withKeystone = <Service extends ServiceName>(service: Service, ground: Ground, made: Services) => ({
  ...common(service, ground),
  keystone: made.keystone!,
});

/** The services that clients find in the catalogue: all but the dashboards. */
const inCatalog = (made: Services): OpenStackService[] =>
  Object.values(made).filter(({ endpoints }) => Object.keys(endpoints).length > 0);

const volumeBackends = ({ settings, footprint }: Ground) => settings.cinder.backends ?? footprint.volumes;

/** What is given, over the footprint's. */
function networkOf({ settings, footprint }: Ground): Footprint["network"] {
  const { datapath, tunnel, tunnelNetwork, mtu, providerNetworks, gateways } = settings.neutron;
  const given = {
    datapath,
    tunnel,
    tunnelNetwork,
    mtu,
    providerNetworks,
    gateways,
    ...networkNodes(settings, footprint),
  };
  const set = Object.entries(given).filter(([, value]) => value !== undefined);
  return { ...footprint.network, ...Object.fromEntries(set) };
}

function createOvn(ground: Ground, network: Footprint["network"]): Ovn {
  const { settings, footprint, parent, openstack, priority, priorityClassName } = ground;
  const { ovn, openvswitch } = images(settings.imageRegistry);
  const own = settings.neutron.ovn;
  return new Ovn(
    "ovn",
    {
      ...{ namespace: "openstack", requests: footprint.requests, retain: settings.retainData, ...network },
      priorityClassName,
      images: { ovn, openvswitch, openstack: imageOf(settings, "neutron") },
      servers: own.servers ?? footprint.ovn.servers,
      storage: {
        size: own.storage?.size ?? footprint.ovn.storage,
        storageClass: settings.storageClass || undefined,
      },
      patches: own.patches,
    },
    { parent, dependsOn: [openstack, priority] },
  );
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
