import { adapterOptions } from "../../../releases/catalogue/keystoneauth";
import { during, flag, text, texts } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

const interfaces = [
  "bios",
  "boot",
  "console",
  "deploy",
  "firmware",
  "inspect",
  "management",
  "network",
  "power",
  "raid",
  "rescue",
  "storage",
  "vendor",
];

export const upstream: Upstream = {
  packages: {
    ironic: {
      "2024.1": "24.1.5",
      "2024.2": "26.1.6",
      "2025.1": "29.1.0",
      "2025.2": "32.1.0",
      "2026.1": "35.1.0",
      "2026.2": "39.0.0",
    },
    "ironic-inspector": { "2024.1": "12.1.1", "2024.2": "12.3.0", "2025.1": "12.4.0", "2025.2": "12.5.0" },
    "ironic-ui": { "2024.1": "6.3.0", "2025.1": "6.5.0", "2026.1": "6.8.0" },
  },
  images: {
    ironic: [airship(tableReleases, { lacks: ["mkisofs"] })],
  },
  plugins: {
    "DEFAULT.enabled_hardware_types": "ironic.hardware.types",
    "dhcp.dhcp_provider": "ironic.dhcp",
    ...Object.fromEntries(
      interfaces.flatMap((name) => [
        [`DEFAULT.enabled_${name}_interfaces`, `ironic.hardware.interfaces.${name}`],
        [`DEFAULT.default_${name}_interface`, `ironic.hardware.interfaces.${name}`],
      ]),
    ),
  },
  files: {
    "inspector.conf": {
      namespaces: ["ironic_inspector"],
      unlisted: {
        // ironic_inspector/conf/accelerators.py
        accelerators: { known_devices: text() },
      },
    },
    "ironic.conf": {
      namespaces: [
        "ironic",
        "ironic_lib.disk_partitioner",
        "ironic_lib.disk_utils",
        "ironic_lib.exception",
        "ironic_lib.json_rpc",
        "ironic_lib.mdns",
        "ironic_lib.metrics",
        "ironic_lib.metrics_statsd",
        "ironic_lib.qemu_img",
        "ironic_lib.utils",
      ],
      unlisted: {
        // ironic/conf/dnsmasq.py
        dnsmasq: {
          dhcp_optsdir: text("/etc/dnsmasq.d/optsdir.d"),
          dhcp_hostsdir: text("/etc/dnsmasq.d/hostsdir.d"),
          dhcp_leasefile: text("/var/lib/dnsmasq/dnsmasq.leases"),
        },
        // ironic/conf/fake.py
        fake: {
          power_delay: text("0"),
          boot_delay: text("0"),
          deploy_delay: text("0"),
          vendor_delay: text("0"),
          management_delay: text("0"),
          inspect_delay: text("0"),
          raid_delay: text("0"),
          bios_delay: text("0"),
          storage_delay: text("0"),
          rescue_delay: text("0"),
          firmware_delay: text("0"),
        },
        // ironic/conf/ibmc.py
        ibmc: during("2024.1", {
          connection_attempts: { type: "integer", min: 1, default: 5 },
          connection_retry_interval: { type: "integer", min: 1, default: 4 },
        }),
        // ironic/conf/inspector.py
        auto_discovery: {
          enabled: flag(false),
          driver: text(),
          ...during("2025.1-2026.2", { inspection_scope: text() }),
        },
        pxe_filter: { dhcp_hostsdir: text(), supported_inspect_interfaces: texts(["agent"]) },
        inspection_rules: during("2025.1-2026.2", {
          built_in_rules: text(),
          mask_secrets: { type: "string", choices: ["always", "never", "sensitive"], default: "always" },
        }),
        // ironic_lib/json_rpc/__init__.py
        json_rpc: adapterOptions,
      },
    },
  },
  heatResources: true,
  skylinePages: true,
  horizonPlugin: "ironic_ui",
  tempest: {
    plugin: "ironic-tempest-plugin==2.13.0",
    available: "ironic",
    tests: /^ironic_tempest_plugin\.tests\.api\.admin\./,
  },
  workarounds: [
    { script: "ironic_api.py", upstream: "Some list queries leak a database connection", fixedIn: "2025.2" },
    {
      script: "ironic_conductor.py",
      upstream: "The conductor waits for its own heartbeat on SIGTERM, until it is killed",
      fixedIn: "2025.2",
    },
  ],
};
