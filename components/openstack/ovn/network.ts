/** How the networks of instances come about, on every node. */
export interface Network {
  /**
   * What moves packets: the kernel's module openvswitch, or ovs-vswitchd itself, which needs no module. That is slow, and
   * for one node: it reaches others over bridges only.
   */
  datapath: "system" | "userspace";
  /** How packets of networks without a provider get from node to node. With vxlan there may be 4095 such networks. */
  tunnel: "geneve" | "vxlan";
  /** CIDR in which each node has its tunnel endpoint. Default: the node's Kubernetes address is used. */
  tunnelNetwork?: string;
  /** MTU of the network between the nodes; instances get that less the tunnel's overhead. Default: 1500. */
  mtu?: number;
  /** Networks that exist already outside the cloud, by the names that Neutron knows them by. */
  providerNetworks: Record<string, ProviderNetwork>;
  /** Labels of the nodes that have networks of instances: compute nodes and gateways. Default: all nodes. */
  nodes?: Record<string, string>;
  /** Labels of compute nodes that have networks without carrying the labels of `nodes`. Default: none. */
  computeNodes?: Record<string, string>;
  /**
   * Labels of those among them through which routers reach provider networks. Default: all, and floating addresses are
   * those of the instance's own node.
   */
  gateways?: Record<string, string>;
}

export interface ProviderNetwork {
  /** Bridge of Open vSwitch that leads there; it is made. */
  bridge: string;
  /**
   * Interface of every node that is put into the bridge; it must not carry the node's own address. Default: none, the
   * bridge leads nowhere until somebody connects it.
   */
  interface?: string;
  /** VLANs that networks may have there, `100:200`. Default: none. */
  vlans?: string;
  /** Whether a network may be the provider's as it is, without VLAN. Default: true. */
  flat?: boolean;
  /** MTU of the physical network. Default: the `mtu` between the nodes. */
  mtu?: number;
  /**
   * Address that the node has there itself, 172.24.4.1/24, so that it reaches the instances: for a cloud of one node.
   * The node forwards nothing that comes from there.
   */
  address?: string;
}

/** Linux's, of a network interface: https://man7.org/linux/man-pages/man7/netdevice.7.html */
export const interfaceName = /^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$/;
