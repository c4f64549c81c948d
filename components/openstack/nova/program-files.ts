import type { OptionValue } from "../../service/configuration";
import type { OwnGroups } from "../../service/description";

/*
 * Options that only one kind of program reads get a file of their own, so that changing them restarts nothing else. The lists
 * follow the uses of CONF in Nova 2024.1 and 2025.1. An option that is not listed stays in nova.conf, which all programs read.
 */

export const schedulerFile = "nova-scheduler.conf";
export const computeFile = "nova-compute.conf";
export const apiFile = "nova-api.conf";

const same = (value: OptionValue): OptionValue => value;

/** Programs other than the scheduler only ask whether these filters are enabled, as they are by default. */
const affinityFilters = ["ServerGroupAffinityFilter", "ServerGroupAntiAffinityFilter"];
const withoutAffinity = (filters: OptionValue): OptionValue | undefined =>
  affinityFilters.every((filter) => String(filters).includes(filter)) ? undefined : filters;

const scheduler: OwnGroups = {
  groups: ["scheduler", "filter_scheduler", "metrics"],
  // The conductor counts attempts and checks affinity, nova-compute reports its instances, and all handle PCI devices.
  shared: {
    max_attempts: same,
    enabled_filters: withoutAffinity,
    available_filters: same,
    weight_classes: same,
    track_instance_changes: same,
    pci_in_placement: same,
  },
};

const compute: OwnGroups = {
  groups: ["libvirt", "devices", "guestfs", "image_cache", "os_vif_ovs"],
  // Read by the API's flavor validation, nova-manage and the conductor.
  shared: { hw_machine_type: same, volume_use_multipath: same, precache_concurrency: same },
  options: {
    DEFAULT: [
      "block_device_allocate_retries",
      "block_device_allocate_retries_interval",
      "cpu_allocation_ratio",
      "disk_allocation_ratio",
      "force_raw_images",
      "heal_instance_info_cache_interval",
      "max_concurrent_builds",
      "max_concurrent_live_migrations",
      "max_concurrent_snapshots",
      "ram_allocation_ratio",
      "reserved_host_cpus",
      "reserved_host_disk_mb",
      "reserved_host_memory_mb",
      "resume_guests_state_on_host_boot",
      "running_deleted_instance_action",
      "shutdown_timeout",
      "sync_power_state_interval",
      "update_resources_interval",
      "vif_plugging_is_fatal",
      "vif_plugging_timeout",
    ],
    workarounds: ["skip_cpu_compare_on_dest"],
  },
};

const api: OwnGroups = {
  groups: ["cors"],
  // Not the options for metadata, from which nova-compute builds config drives.
  options: {
    api: [
      "compute_link_prefix",
      "enable_instance_password",
      "glance_link_prefix",
      "list_records_by_skipping_down_cells",
      "max_limit",
      "metadata_cache_expiration",
      "response_validation",
    ],
  },
};

export const programFiles = { [schedulerFile]: scheduler, [computeFile]: compute, [apiFile]: api };
