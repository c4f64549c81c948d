import type { LastingEffect } from "../../service/lasting";

/** Allocation ratios are not listed, because scripts/allocation_ratios.py takes them back. */
export const lasting: LastingEffect[] = [
  {
    options: {
      DEFAULT: [
        "default_ephemeral_format",
        "default_schedule_zone",
        "force_config_drive",
        "force_raw_images",
        "instance_name_template",
        "preallocate_images",
        "use_cow_images",
      ],
      compute: ["cpu_dedicated_set"],
      ephemeral_storage_encryption: ["enabled", "cipher", "key_size"],
      libvirt: ["hw_machine_type", "images_rbd_pool", "images_type"],
    },
    stays: "instances keep the value that they were created with",
  },
  {
    options: {
      compute: ["cpu_shared_set"],
      libvirt: [
        "cpu_mode",
        "cpu_model_extra_flags",
        "cpu_models",
        "disk_cachemodes",
        "hw_disk_discard",
        "mem_stats_period_seconds",
        "num_pcie_ports",
        "rx_queue_size",
        "tx_queue_size",
        "virt_type",
      ],
    },
    stays: "running instances keep the value that they were started with, until a hard reboot",
  },
  {
    options: { DEFAULT: ["enable_new_services"] },
    stays: "compute services that registered as disabled stay so until you enable them",
  },
];
