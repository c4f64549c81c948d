nova:
  description: Nova, the compute service.
nova.compute:
  description: The hypervisor. Setting it replaces the whole default.
  footprint: compute
nova.compute.driver:
  description: libvirt runs instances. fake only records them in the database, for trials.
  example: libvirt
nova.compute.nodes:
  description: Labels of the compute nodes.
  default: "libvirt: `{ openstack-compute-node: enabled }`; fake: all nodes"
  example: { role: hypervisor }
nova.compute.virtType:
  description: kvm needs hardware virtualization, qemu emulates, and auto chooses on each node.
  default: "`kvm`"
  example: auto
nova.compute.image:
  description: Container image with libvirt and QEMU.
  default: This project's libvirt image
  example: registry.example.org/cloud/libvirt:11.3
nova.computeGroups.NAME.label:
  description: The one additional label of this group's compute nodes.
  example: { cpus: pinned }
nova.computeGroups.NAME.config:
  description: Options for these nodes, over Nova's config.
  example: { nova.conf: { compute: { cpu_dedicated_set: 4-31 } } }
nova.console:
  description: Console proxy for instances.
  default: "`novnc`"
  example: none
nova.migrationNetwork:
  description: CIDR in which each compute node has its address for live migration.
  default: The nodes' Kubernetes addresses
  example: 10.2.0.0/24
nova.purgeAfterDays:
  description: Age in days at which records of deleted instances are purged.
  default: "`90`"
  example: 180
