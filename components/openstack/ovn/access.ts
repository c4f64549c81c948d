import type { VolumeValues } from "../../service/values";

/** Of each database: for clients, and for the servers among themselves. */
export const ovnPorts = { nb: { clients: 6641, peers: 6643 }, sb: { clients: 6642, peers: 6644 } };

/** Where a node's Open vSwitch takes commands; instances are plugged in there as well. */
export const openvswitchFolder = "/run/openvswitch";

/**
 * Who has this Secret belongs to OVN: it writes and reads the databases, and everyone else is turned away. Policies alone
 * would not do, for they cannot tell Neutron's agents, which have the network of their nodes, from anyone else.
 */
export const ovnIdentity = { secret: "ovn-tls", folder: "/etc/ovn-tls", file: "/etc/ovn-tls/identity.pem" };

export const identityVolume: VolumeValues = { path: ovnIdentity.folder, secret: ovnIdentity.secret };

/** Whether an ovn-controller pod makes its node a gateway chassis: the role is an argument of ovn-chassis.sh. */
export const isGatewayPod = ({
  initContainers = [],
}: {
  initContainers?: { command?: string[] }[];
}): boolean => initContainers.some(({ command }) => command?.includes("gateway"));
