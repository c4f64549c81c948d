neutron:
  description: Neutron, the networking service, with OVN.
neutron.datapath:
  description: Open vSwitch datapath. userspace needs no kernel module, but is slow and for one node.
  footprint: network.datapath
  example: system
neutron.tunnel:
  description: Encapsulation of tenant networks. vxlan allows 4095 networks and routers in total, and 2048 ports per network.
  footprint: network.tunnel
  example: vxlan
neutron.tunnelNetwork:
  description: CIDR in which each node has its tunnel endpoint.
  default: The nodes' Kubernetes addresses
  example: 10.1.0.0/24
neutron.mtu:
  description: MTU of the network between the nodes.
  default: "`1500`"
  example: 9000
neutron.providerNetworks:
  description: Physical networks by name.
  footprint: network.providerNetworks
neutron.providerNetworks.NAME.bridge:
  description: Open vSwitch bridge to create.
  example: br-ex
neutron.providerNetworks.NAME.interface:
  description: Interface to add to the bridge on every node. It must not carry the node's own IP address.
  example: bond1
neutron.providerNetworks.NAME.vlans:
  description: Range of VLAN IDs.
  example: "100:200"
neutron.providerNetworks.NAME.flat:
  description: Whether an untagged network is allowed.
  default: "`true`"
  example: false
neutron.providerNetworks.NAME.mtu:
  description: MTU of the physical network.
  default: "`neutron.mtu`"
  example: 1500
neutron.providerNetworks.NAME.address:
  description: IP address of the node on the bridge, so that a single node can reach its instances.
  example: 172.24.4.1/24
neutron.nodes:
  description: Labels of the nodes that run the OVN agents.
  footprint: network.nodes
  default: All nodes
  example: { openstack-network-node: enabled }
neutron.gateways:
  description: One label of those among them that route to provider networks.
  default: All of them, with distributed floating IPs
  example: { openstack-gateway-node: enabled }
neutron.ovn.servers:
  description: Replicas of each OVN database, an odd number.
  footprint: ovn.servers
  example: 5
neutron.ovn.storage.size:
  description: Volume size of each replica.
  footprint: ovn.storage
  example: 20Gi
