import { z } from "zod";
import { labels } from "../../chart/name-settings";
import { patches } from "../../chart/patch-settings";
import type { CloudSpec } from "../../service/cloud-spec";
import { nodeNetwork, serviceSettings, storage } from "../../service/settings";
import { computeLabels, type NovaSpec } from "../nova/settings";
import { interfaceName, type Network } from "../ovn/network";

/* What genestack:neutron says of the nodes' networks: components/openstack/ovn/network.ts has the meanings. */

const device = z.string().regex(interfaceName, "a name of at most 15 letters, digits, dots and dashes");

/** 1280 bytes are IPv6's minimum for an instance, and Geneve takes 58 more. */
const mtu = z.int().min(1338, "at least 1338").max(9216, "at most 9216");

const provider = z
  .strictObject({
    bridge: device.refine(
      (name) => name !== "br-int",
      "another name, such as br-ex: br-int is OVN's integration bridge",
    ),
    interface: device.optional(),
    vlans: z
      .string()
      .refine((text) => {
        const [, first, last] = /^(\d+):(\d+)$/.exec(text) ?? [];
        return Number(first) >= 1 && Number(first) <= Number(last) && Number(last) <= 4094;
      }, "a range of VLANs within 1:4094, such as 100:200")
      .optional(),
    flat: z.boolean().optional(),
    mtu: mtu.optional(),
    address: z.cidrv4("an IP address with its prefix length, such as 172.24.4.1/24").optional(),
  })
  .refine(
    ({ vlans, flat = true }) => flat || vlans !== undefined,
    "flat or have VLANs: set vlans, or remove flat: false",
  );

const providerNetworks = z
  .record(
    z
      .string()
      .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]*$/, "a name such as physnet1: letters, digits, dots, dashes"),
    provider,
  )
  .refine((networks) => {
    const bridges = Object.values(networks).map(({ bridge }) => bridge);
    return new Set(bridges).size === bridges.length;
  }, "networks with different bridges")
  .refine((networks) => {
    const interfaces = Object.values(networks).flatMap((network) => network.interface ?? []);
    return new Set(interfaces).size === interfaces.length;
  }, "networks with different interfaces");

const network = {
  datapath: z.enum(["system", "userspace"]).optional(),
  tunnel: z.enum(["geneve", "vxlan"]).optional(),
  tunnelNetwork: nodeNetwork.optional(),
  mtu: mtu.optional(),
  providerNetworks: providerNetworks.optional(),
  nodes: labels.optional(),
  gateways: labels
    .refine(
      (given) => Object.keys(given).length === 1,
      "one label, such as { openstack-gateway-node: enabled }",
    )
    .optional(),
};

export const neutronSettings = serviceSettings
  .extend({
    ...network,
    ovn: z
      .strictObject({
        servers: z
          .int()
          .min(1)
          .refine((count) => count % 2 === 1, "an odd number, for a quorum: 1, 3 or 5")
          .optional(),
        storage: storage.optional(),
        patches,
      })
      .default({}),
  })
  .default({ ovn: {} });

export type NeutronSpec = NovaSpec &
  CloudSpec<
    { neutron: z.output<typeof neutronSettings> },
    { network: Network; ovn: { servers: number; storage: string } }
  >;

/**
 * The nodes that run OVN's agents. Instances need them too, so with genestack:nodes they also run on the compute nodes;
 * without it, compute nodes must carry the network labels themselves.
 */
export function networkNodes(spec: NeutronSpec): Pick<Network, "nodes" | "computeNodes"> {
  const { settings, footprint } = spec;
  const { network, compute } = settings.nodes;
  const nodes = network.labels ?? settings.neutron.nodes ?? footprint.network.nodes;
  const hasRoles = settings.services.includes("nova") && (network.labels ?? compute.labels) !== undefined;
  return hasRoles ? { nodes, computeNodes: computeLabels(spec) } : { nodes };
}

/** The settings over the footprint's network. */
export function networkOf(spec: NeutronSpec): Network {
  const { datapath, tunnel, tunnelNetwork, mtu, providerNetworks, gateways } = spec.settings.neutron;
  const overrides = {
    datapath,
    tunnel,
    tunnelNetwork,
    mtu,
    providerNetworks,
    gateways,
    ...networkNodes(spec),
  };
  const set = Object.entries(overrides).filter(([, value]) => value !== undefined);
  return { ...spec.footprint.network, ...Object.fromEntries(set) };
}
