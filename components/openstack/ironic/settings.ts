import { z } from "zod";
import { placeIn, subnet } from "../../../lib/subnet";

const address = z.ipv4("an IPv4 address such as 10.1.0.1");

/** The network that machines are wired to. Its router leads to the nodes and to the cloud's APIs. */
export const machineNetwork = z
  .strictObject({
    /** One of Neutron's `providerNetworks`. */
    physicalNetwork: z.string().min(1),
    /** Default: none, the network is flat. */
    vlan: z.int().min(1).max(4094).optional(),
    subnet: subnet(29),
    gateway: address,
    /** Addresses that machines get. */
    pool: z.strictObject({ start: address, end: address }),
    /** Default: those that Neutron tells all servers. */
    nameServers: z.array(address).default([]),
  })
  .refine(({ subnet, gateway, pool }) => {
    const [router, start, end] = [gateway, pool.start, pool.end].map((one) => placeIn(subnet, one));
    return router && start && end && start <= end && (router < start || router > end);
  }, "a network whose gateway and pool are in its subnet, with the gateway outside the pool");
export type MachineNetwork = z.output<typeof machineNetwork>;

const image = z
  .string()
  .refine(
    (text) => z.guid().safeParse(text).success || /^https?:\/\/\S+$/.test(text),
    "an http or https URL, or a Glance image ID",
  );

/** What machines start to be inspected, cleaned and written to: https://docs.openstack.org/ironic-python-agent-builder/latest/ */
export const agentImages = z.strictObject({
  kernel: image,
  ramdisk: image,
  /** An EFI system partition, for machines that start from virtual media by UEFI. */
  bootloader: image.optional(),
});
export type AgentImages = z.output<typeof agentImages>;
