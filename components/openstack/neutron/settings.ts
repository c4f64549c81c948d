import { z } from "zod";
import { interfaceName } from "../ovn/network";

/* What genestack:neutron says of the nodes' networks: components/openstack/ovn/network.ts has the meanings. */

const device = z.string().regex(interfaceName, "a name of at most 15 letters, digits, dots and dashes");

/** 1280 bytes are IPv6's minimum for an instance, and Geneve takes 58 more. */
const mtu = z.int().min(1338, "at least 1338").max(9216, "at most 9216");

export const nodeNetwork = z.cidrv4(
  "an IPv4 network in which every node has an address, such as 10.1.0.0/24",
);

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
  }, "networks with different bridges");

const labels = z.record(z.string().min(1), z.string());

export const network = {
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
