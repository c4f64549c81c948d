import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { backendsOf } from "../openstack/cinder/settings";
import { networkOf, type NeutronSpec } from "../openstack/neutron/settings";
import type { CloudSpec } from "../service/cloud-spec";
import type { Resources } from "./settings";
import { overlap, rangeOf } from "./subnet";

type Spec = NeutronSpec & CloudSpec<{ resources: Resources }>;

const owners = {
  flavors: "nova",
  images: "glance",
  networks: "neutron",
  volumeTypes: "cinder",
  aggregates: "nova",
  projects: "keystone",
} satisfies Record<keyof Resources, string>;
const kinds = Object.keys(owners) as (keyof Resources)[];

const quotaOwners: Record<string, string> = { compute: "nova", volume: "cinder", network: "neutron" };

/** They are stored in a ConfigMap, which holds 1 MiB. */
const maximumKiB = 800;

/** Refuses declared resources that contradict each other or the rest of the stack. */
export function checkResources(spec: Spec): void {
  const { resources } = spec.settings;
  if (Buffer.byteLength(JSON.stringify(resources, null, 1)) > maximumKiB * 1024)
    throw new UserError(`genestack:resources exceeds ${maximumKiB} KiB`, {
      remedy: "declare fewer resources",
    });
  const problems = [
    ...missingServices(spec),
    ...duplicateNames(resources),
    ...wrongNetworks(spec),
    ...wrongVolumeTypes(spec),
    ...wrongZones(resources),
  ];
  if (problems.length > 0)
    throw new UserError("The declared resources cannot be created", {
      why: problems.map((problem) => `\n  - genestack:resources.${problem}`).join(""),
      remedy: "correct Pulumi.<stack>.yaml; see docs/configure/declared-resources.md",
    });
}

function* missingServices({ settings: { resources, services } }: Spec): Generator<string> {
  const needs = (key: string, service: string): string[] =>
    services.includes(service) ? [] : [`${key}: needs ${service}; add it to genestack:services`];
  for (const kind of kinds) if (resources[kind]) yield* needs(kind, owners[kind]);
  for (const [name, { quotas }] of Object.entries(resources.projects ?? {}))
    for (const group of Object.keys(quotas))
      yield* needs(`projects.${name}.quotas.${group}`, quotaOwners[group]!);
  for (const [name, { encrypted }] of Object.entries(resources.volumeTypes ?? {}))
    if (encrypted) yield* needs(`volumeTypes.${name}.encrypted`, "barbican");
}

/** MariaDB compares names without case. */
function* duplicateNames(resources: Resources): Generator<string> {
  for (const kind of kinds) {
    const seen = new Map<string, string>();
    for (const name of Object.keys(resources[kind] ?? {})) {
      const other = seen.get(name.toLowerCase());
      if (other) yield `${kind}.${name}: differs from ${other} only by case; rename one`;
      seen.set(name.toLowerCase(), name);
    }
  }
}

function* wrongNetworks(spec: Spec): Generator<string> {
  const { providerNetworks } = networkOf(spec);
  const known = Object.keys(providerNetworks);
  const segments = new Map<string, string>();
  for (const [name, { physicalNetwork, vlan, subnets }] of Object.entries(
    spec.settings.resources.networks ?? {},
  )) {
    const { flat = true, vlans } = providerNetworks[physicalNetwork] ?? {};
    if (!known.includes(physicalNetwork))
      yield `networks.${name}.physicalNetwork: genestack:neutron.providerNetworks has no ${physicalNetwork}${didYouMean(physicalNetwork, known)}`;
    else if (vlan === undefined && !flat) yield `networks.${name}: ${physicalNetwork} is not flat; set vlan`;
    else if (vlan !== undefined && !vlans)
      yield `networks.${name}.vlan: set genestack:neutron.providerNetworks.${physicalNetwork}.vlans first`;
    const segment = `${physicalNetwork}:${vlan}`;
    if (segments.has(segment))
      yield `networks.${name}: has the same physical network and VLAN as ${segments.get(segment)}; change one`;
    segments.set(segment, name);
    if (overlap(Object.values(subnets).map(({ cidr }) => rangeOf(cidr))))
      yield `networks.${name}.subnets: their CIDRs must not overlap`;
  }
}

function* wrongVolumeTypes(spec: Spec): Generator<string> {
  const backends = Object.keys(backendsOf(spec));
  for (const [name, { backend }] of Object.entries(spec.settings.resources.volumeTypes ?? {})) {
    if (backends.includes(name.toLowerCase()))
      yield `volumeTypes.${name}: the backend of that name already has its own type; choose another name`;
    if (!backends.includes(backend))
      yield `volumeTypes.${name}.backend: Cinder has no backend ${backend}${didYouMean(backend, backends)}`;
  }
}

function* wrongZones({ aggregates = {} }: Resources): Generator<string> {
  const zones = new Map<string, string>();
  for (const [name, { availabilityZone, hosts = [] }] of Object.entries(aggregates)) {
    if (availabilityZone === undefined) continue;
    for (const host of hosts) {
      const zone: string = zones.get(host) ?? availabilityZone;
      if (zone !== availabilityZone)
        yield `aggregates.${name}.hosts: ${host} is already in the availability zone ${zone}; remove it from one`;
      zones.set(host, zone);
    }
  }
}
