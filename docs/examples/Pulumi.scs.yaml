# A production cloud that follows the Sovereign Cloud Stack standards 0100, 0102, 0103, 0114 and 0123:
# https://github.com/SovereignCloudStack/standards
# Replace the domain, the registry, the addresses, and the image's build date and checksum.
config:
  genestack:footprint: base
  genestack:domain: cloud.example.org
  genestack:release: "2026.1"
  genestack:imageRegistry: registry.example.org/cloud
  genestack:gateway: { certificate: { acme: {} } }
  genestack:services:
    [keystone, glance, placement, barbican, cinder, neutron, nova, heat, octavia, horizon, skyline]
  genestack:ceph:
    monitors: [10.0.0.1, 10.0.0.2, 10.0.0.3]
    objectStorage: { url: "https://objects.example.org" }
  genestack:glance: { stores: {} }
  genestack:neutron:
    providerNetworks: { physnet1: { bridge: br-ex, interface: eth1 } }
  genestack:nova:
    # Two mandatory flavors need local SSDs. Label those nodes before they get instances, and give them the Placement trait
    # STORAGE_DISK_SSD. The traits below keep instances from migrating between local disks and Ceph.
    computeGroups:
      local-ssd:
        label: { local-ssd: "enabled" }
        config: { nova.conf: { libvirt: { images_type: qcow2 } } }
  genestack:resources:
    networks:
      public:
        physicalNetwork: physnet1
        external: true
        subnets: { public: { cidr: 203.0.113.0/24, dhcp: false } }
    volumeTypes:
      replicated: { backend: ceph, description: "[scs:replicated] Stored in Ceph" }
      encrypted: { backend: ceph, encrypted: true, description: "[scs:encrypted, replicated] LUKS on Ceph" }
    images:
      Ubuntu 24.04:
        url: &ubuntu https://cloud-images.ubuntu.com/releases/noble/release/ubuntu-24.04-server-cloudimg-amd64.img
        # From the file SHA256SUMS beside the image.
        checksum: sha256:0000000000000000000000000000000000000000000000000000000000000000
        minDisk: 4
        minRam: 512
        properties:
          architecture: x86_64
          hypervisor_type: qemu
          hw_disk_bus: virtio
          hw_rng_model: virtio
          os_distro: ubuntu
          os_version: "24.04"
          os_purpose: generic
          image_build_date: "2026-12-01"
          image_description: Ubuntu 24.04 LTS cloud image
          image_original_user: ubuntu
          image_source: *ubuntu
          replace_frequency: quarterly
          uuid_validity: none
          provided_until: notice
    # prettier-ignore
    flavors:
      # Mandatory
      SCS-1L-1: { vcpus: 1, ram: 1024, disk: 0, extraSpecs: { "scs:name-v1": "SCS-1L:1", "scs:name-v2": SCS-1L-1, "scs:cpu-type": crowded-core } }
      SCS-1V-2: { vcpus: 1, ram: 2048, disk: 0, extraSpecs: { "scs:name-v1": "SCS-1V:2", "scs:name-v2": SCS-1V-2, "scs:cpu-type": shared-core } }
      SCS-1V-4: { vcpus: 1, ram: 4096, disk: 0, extraSpecs: { "scs:name-v1": "SCS-1V:4", "scs:name-v2": SCS-1V-4, "scs:cpu-type": shared-core } }
      SCS-1V-8: { vcpus: 1, ram: 8192, disk: 0, extraSpecs: { "scs:name-v1": "SCS-1V:8", "scs:name-v2": SCS-1V-8, "scs:cpu-type": shared-core } }
      SCS-2V-4: { vcpus: 2, ram: 4096, disk: 0, extraSpecs: { "scs:name-v1": "SCS-2V:4", "scs:name-v2": SCS-2V-4, "scs:cpu-type": shared-core } }
      SCS-2V-8: { vcpus: 2, ram: 8192, disk: 0, extraSpecs: { "scs:name-v1": "SCS-2V:8", "scs:name-v2": SCS-2V-8, "scs:cpu-type": shared-core } }
      SCS-2V-16: { vcpus: 2, ram: 16384, disk: 0, extraSpecs: { "scs:name-v1": "SCS-2V:16", "scs:name-v2": SCS-2V-16, "scs:cpu-type": shared-core } }
      SCS-4V-8: { vcpus: 4, ram: 8192, disk: 0, extraSpecs: { "scs:name-v1": "SCS-4V:8", "scs:name-v2": SCS-4V-8, "scs:cpu-type": shared-core } }
      SCS-4V-16: { vcpus: 4, ram: 16384, disk: 0, extraSpecs: { "scs:name-v1": "SCS-4V:16", "scs:name-v2": SCS-4V-16, "scs:cpu-type": shared-core } }
      SCS-4V-32: { vcpus: 4, ram: 32768, disk: 0, extraSpecs: { "scs:name-v1": "SCS-4V:32", "scs:name-v2": SCS-4V-32, "scs:cpu-type": shared-core } }
      SCS-8V-16: { vcpus: 8, ram: 16384, disk: 0, extraSpecs: { "scs:name-v1": "SCS-8V:16", "scs:name-v2": SCS-8V-16, "scs:cpu-type": shared-core } }
      SCS-8V-32: { vcpus: 8, ram: 32768, disk: 0, extraSpecs: { "scs:name-v1": "SCS-8V:32", "scs:name-v2": SCS-8V-32, "scs:cpu-type": shared-core } }
      SCS-16V-32: { vcpus: 16, ram: 32768, disk: 0, extraSpecs: { "scs:name-v1": "SCS-16V:32", "scs:name-v2": SCS-16V-32, "scs:cpu-type": shared-core } }
      SCS-2V-4-20s: { vcpus: 2, ram: 4096, disk: 20, extraSpecs: { "scs:name-v1": "SCS-2V:4:20s", "scs:name-v2": SCS-2V-4-20s, "scs:cpu-type": shared-core, "scs:disk0-type": ssd, "trait:STORAGE_DISK_SSD": required } }
      SCS-4V-16-100s: { vcpus: 4, ram: 16384, disk: 100, extraSpecs: { "scs:name-v1": "SCS-4V:16:100s", "scs:name-v2": SCS-4V-16-100s, "scs:cpu-type": shared-core, "scs:disk0-type": ssd, "trait:STORAGE_DISK_SSD": required } }
      # Recommended
      SCS-1L-1-5: { vcpus: 1, ram: 1024, disk: 5, extraSpecs: { "scs:name-v1": "SCS-1L:1:5", "scs:name-v2": SCS-1L-1-5, "scs:cpu-type": crowded-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-1V-2-5: { vcpus: 1, ram: 2048, disk: 5, extraSpecs: { "scs:name-v1": "SCS-1V:2:5", "scs:name-v2": SCS-1V-2-5, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-1V-4-10: { vcpus: 1, ram: 4096, disk: 10, extraSpecs: { "scs:name-v1": "SCS-1V:4:10", "scs:name-v2": SCS-1V-4-10, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-1V-8-20: { vcpus: 1, ram: 8192, disk: 20, extraSpecs: { "scs:name-v1": "SCS-1V:8:20", "scs:name-v2": SCS-1V-8-20, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-2V-4-10: { vcpus: 2, ram: 4096, disk: 10, extraSpecs: { "scs:name-v1": "SCS-2V:4:10", "scs:name-v2": SCS-2V-4-10, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-2V-8-20: { vcpus: 2, ram: 8192, disk: 20, extraSpecs: { "scs:name-v1": "SCS-2V:8:20", "scs:name-v2": SCS-2V-8-20, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-2V-16-50: { vcpus: 2, ram: 16384, disk: 50, extraSpecs: { "scs:name-v1": "SCS-2V:16:50", "scs:name-v2": SCS-2V-16-50, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-4V-8-20: { vcpus: 4, ram: 8192, disk: 20, extraSpecs: { "scs:name-v1": "SCS-4V:8:20", "scs:name-v2": SCS-4V-8-20, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-4V-16-50: { vcpus: 4, ram: 16384, disk: 50, extraSpecs: { "scs:name-v1": "SCS-4V:16:50", "scs:name-v2": SCS-4V-16-50, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-4V-32-100: { vcpus: 4, ram: 32768, disk: 100, extraSpecs: { "scs:name-v1": "SCS-4V:32:100", "scs:name-v2": SCS-4V-32-100, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-8V-16-50: { vcpus: 8, ram: 16384, disk: 50, extraSpecs: { "scs:name-v1": "SCS-8V:16:50", "scs:name-v2": SCS-8V-16-50, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-8V-32-100: { vcpus: 8, ram: 32768, disk: 100, extraSpecs: { "scs:name-v1": "SCS-8V:32:100", "scs:name-v2": SCS-8V-32-100, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-8V-64: { vcpus: 8, ram: 65536, disk: 0, extraSpecs: { "scs:name-v1": "SCS-8V:64", "scs:name-v2": SCS-8V-64, "scs:cpu-type": shared-core } }
      SCS-16V-32-100: { vcpus: 16, ram: 32768, disk: 100, extraSpecs: { "scs:name-v1": "SCS-16V:32:100", "scs:name-v2": SCS-16V-32-100, "scs:cpu-type": shared-core, "scs:disk0-type": network, "trait:STORAGE_DISK_SSD": forbidden } }
      SCS-16V-64: { vcpus: 16, ram: 65536, disk: 0, extraSpecs: { "scs:name-v1": "SCS-16V:64", "scs:name-v2": SCS-16V-64, "scs:cpu-type": shared-core } }
      SCS-16V-128: { vcpus: 16, ram: 131072, disk: 0, extraSpecs: { "scs:name-v1": "SCS-16V:128", "scs:name-v2": SCS-16V-128, "scs:cpu-type": shared-core } }
