ironic:
  description: Ironic, the bare metal service.
ironic.agent.kernel:
  description: URL or Glance image ID of ironic-python-agent's kernel.
  example: https://files.example.org/agent.kernel
ironic.agent.ramdisk:
  description: The same for its ramdisk.
  example: https://files.example.org/agent.initramfs
ironic.agent.bootloader:
  description: The same for an EFI system partition, for virtual media with UEFI.
  example: https://files.example.org/esp.img
ironic.network.physicalNetwork:
  description: The provider network that the bare metal nodes are connected to.
  example: racks
ironic.network.vlan:
  description: Its VLAN ID.
  default: A flat network
  example: 100
ironic.network.subnet:
  description: Its subnet.
  example: 10.20.0.0/24
ironic.network.gateway:
  description: Its router, which must reach the Kubernetes nodes and the cloud's APIs.
  example: 10.20.0.1
ironic.network.pool:
  description: Range of IP addresses for bare metal nodes.
ironic.network.pool.start:
  description: First IP address for bare metal nodes.
  example: 10.20.0.10
ironic.network.pool.end:
  description: The last one.
  example: 10.20.0.250
ironic.network.nameServers:
  description: DNS servers. If empty, Neutron's defaults apply.
  example: [10.0.0.53]
