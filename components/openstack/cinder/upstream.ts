import { pluginOptions } from "../../../releases/catalogue/keystoneauth";
import { flag, text, textOptions, texts, whole } from "../../../releases/catalogue/option-types";
import { airship, sinceDalmatian } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    cinder: {
      "2024.1": "24.5.0",
      "2024.2": "25.3.1",
      "2025.1": "26.3.0",
      "2025.2": "27.0.0",
      "2026.1": "28.2.0",
      "2026.2": "29.0.0",
    },
    // No longer a dependency, but the list of options imports it.
    "google-api-python-client": { "2026.2": "*" },
  },
  images: {
    cinder: [
      airship(sinceDalmatian, { has: ["boto3", "Ceph client", "lvm2", "iscsiadm"], lacks: ["mount.nfs"] }),
      airship(["2024.1"], { has: ["boto3", "Ceph client", "lvm2"], lacks: ["iscsiadm", "mount.nfs"] }),
    ],
  },
  forks: { "cinder-volume": [["DEFAULT", "enabled_backends"]] },
  plugins: {
    "DEFAULT.scheduler_default_filters": "cinder.scheduler.filters",
    "DEFAULT.scheduler_default_weighers": "cinder.scheduler.weights",
    "DEFAULT.backup_driver": { classes: "cinder.backup.drivers", named: "Driver$" },
    "*.volume_driver": { classes: "cinder.volume.drivers", named: "Driver", also: ["cinder_nfs.NfsDriver"] },
  },
  files: {
    "cinder.conf": {
      namespaces: ["cinder"],
      // cinder/privsep/__init__.py and that of os_brick
      privsep: ["cinder_sys_admin", "privsep_osbrick"],
      unlisted: {
        backend_defaults: {
          // cinder/volume/drivers/nec/volume_common.py
          nec_ismcli_fip: { type: "ip" },
          nec_ismcli_user: text(""),
          nec_ismcli_password: { type: "string", secret: true },
          nec_ismcli_privkey: text(""),
          nec_ldset: text(""),
          nec_ldname_format: text("LX:%s"),
          nec_backup_ldname_format: text("LX:%s"),
          nec_diskarray_name: text(""),
          nec_ismview_dir: text("/tmp/nec/cinder"),
          nec_ssh_pool_port_number: whole(22),
          nec_unpairthread_timeout: whole(3600),
          nec_backend_max_ld_count: whole(1024),
          nec_actual_free_capacity: flag(false),
          nec_ismview_alloptimize: flag(false),
          nec_pools: texts([]),
          nec_backup_pools: texts([]),
          nec_queryconfig_view: flag(false),
          nec_iscsi_portals_per_cont: { ...whole(0), deprecated: true },
          nec_auto_accesscontrol: flag(true),
          nec_cv_ldname_format: text("LX:__ControlVolume_%xh"),
          // cinder/volume/drivers/rsd.py
          podm_url: text(""),
          podm_username: text(""),
          podm_password: { type: "string", secret: true },
          // cinder/volume/drivers/zadara/zadara.py
          zadara_use_iser: flag(true),
          zadara_vol_name_template: text("OS_%s"),
        },
        // cinder/service_auth.py
        service_user: pluginOptions,
      },
      namings: [
        // cinder/cmd/volume.py; options by driver: cinder/volume/configuration.py
        {
          family: "backend",
          list: ["DEFAULT", "enabled_backends"],
          driver: "volume_driver",
          options: textOptions("backend_host"),
          example: "backend",
        },
        // cinder/zonemanager/drivers: brocade/brcd_fabric_opts.py, cisco/cisco_fabric_opts.py
        {
          family: "fabric",
          list: ["fc-zone-manager", "fc_fabric_names"],
          options: {
            ...textOptions(
              "fc_southbound_protocol",
              "fc_fabric_address",
              "fc_fabric_user",
              "fc_fabric_ssh_cert_path",
            ),
            ...textOptions("fc_virtual_fabric_id", "zoning_policy", "zone_name_prefix"),
            ...textOptions(
              "cisco_fc_fabric_address",
              "cisco_fc_fabric_user",
              "cisco_zoning_policy",
              "cisco_zoning_vsan",
            ),
            ...textOptions("cisco_zone_name_prefix"),
            fc_fabric_password: { type: "string", secret: true },
            fc_fabric_port: { type: "port" },
            zone_activate: { type: "boolean" },
            cisco_fc_fabric_password: { type: "string", secret: true },
            cisco_fc_fabric_port: { type: "port" },
            cisco_zone_activate: { type: "boolean" },
          },
        },
      ],
    },
  },
  heatResources: true,
  skylinePages: true,
  tempest: { plugin: "cinder-tempest-plugin==1.17.0", available: "cinder" },
  workarounds: [
    {
      script: "cinder_api.py",
      upstream: "The API accepts the extension of an attached NFS volume, which ends in `error_extending`",
      seenIn: "2026.1",
    },
    {
      script: "cinder_backup.py",
      upstream:
        "A backup's memory grows with its volume; older releases also run any number of backups at once",
      seenIn: "2026.2",
    },
    {
      script: "cinder_nfs.py",
      upstream: "The NFS driver takes a new snapshot's progress of 90 % for a finished merge",
      seenIn: "2026.1",
    },
    {
      script: "cinder_nfs.py",
      upstream: "The NFS driver records a new encrypted volume as raw, so it cannot be attached",
      seenIn: "2026.1",
    },
    {
      script: "cinder_nfs.py",
      upstream: "The NFS driver leaves a larger copy of a snapshot at the snapshot's size",
      seenIn: "2026.1",
    },
    {
      script: "default_quotas.py",
      upstream: "Cinder copies its quota options into the database once, and then ignores them",
      seenIn: "2026.1",
    },
  ],
};
