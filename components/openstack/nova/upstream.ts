import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    nova: {
      "2024.1": "29.4.0",
      "2024.2": "30.3.0",
      "2025.1": "31.3.1",
      "2025.2": "32.2.1",
      "2026.1": "33.0.2",
      "2026.2": "34.0.0",
    },
  },
  images: {
    nova: [airship(tableReleases, { has: ["Ceph client"], lacks: ["QEMU's rbd driver", "swtpm"] })],
  },
  forks: {
    "nova-conductor": [["conductor", "workers"]],
    "nova-scheduler": [["scheduler", "workers"]],
  },
  plugins: {
    "filter_scheduler.enabled_filters": {
      classes: "nova.scheduler.filters",
      named: "Filter$|Isolation$",
      bare: true,
    },
    "filter_scheduler.available_filters": {
      classes: "nova.scheduler.filters",
      named: "Filter$|Isolation$|^all_filters$",
      also: ["blazarnova.scheduler.filters.blazar_filter.BlazarFilter"],
    },
    "filter_scheduler.weight_classes": {
      classes: "nova.scheduler.weights",
      named: "Weigher$|^all_weighers$",
    },
  },
  files: {
    "nova.conf": {
      namespaces: ["nova.conf"],
      // nova/privsep/__init__.py, and those of os_brick, vif_plug_ovs and vif_plug_linux_bridge
      privsep: [
        "nova_sys_admin",
        "privsep_osbrick",
        "vif_plug_ovs_privileged",
        "vif_plug_linux_bridge_privileged",
      ],
      namings: [
        // nova/conf/devices.py
        {
          family: "mdev",
          list: ["devices", "enabled_mdev_types"],
          prefix: "mdev_",
          formerPrefix: "vgpu_",
        },
        // nova/conf/neutron.py
        {
          family: "physnet",
          list: ["neutron", "physnets"],
          prefix: "neutron_physnet_",
          always: { neutron_tunnel: null },
          options: { numa_nodes: { type: "list", items: { type: "integer" } } },
        },
      ],
    },
  },
  heatResources: true,
  skylinePages: true,
  workarounds: [
    {
      script: "allocation_ratios.py",
      upstream: "Nova keeps an allocation ratio after its option is removed",
      seenIn: "2026.1",
    },
    {
      script: "ephemeral_disks.py",
      upstream: "All ephemeral disks of one size get the file system of the first",
      seenIn: "2026.1",
    },
    {
      script: "guest_formats.py",
      upstream: "The API accepts a `guest_format` with which the instance ends in ERROR",
      seenIn: "2026.1",
    },
    {
      script: "image_cache.py",
      upstream: "Nova deletes base images that back the disks of instances that it does not know",
      seenIn: "2026.1",
    },
    {
      script: "nova_api.py",
      upstream: "All cells share one `slave_connection`, so cell0 would read cell1's rows",
      seenIn: "2026.1",
    },
    {
      script: "nova_compute.py",
      upstream: "At startup, nova-compute boots an instance that has moved since the backup",
      seenIn: "2026.2",
    },
  ],
};
