import { adapterOptions } from "../../../releases/catalogue/keystoneauth";
import { text } from "../../../releases/catalogue/option-types";
import { rackspace, yearly } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    octavia: {
      "2024.1": "14.0.2",
      "2024.2": "15.1.0",
      "2025.1": "16.1.0",
      "2025.2": "17.0.1",
      "2026.1": "18.0.1",
      "2026.2": "19.0.0",
    },
    "octavia-dashboard": { "2024.1": "13.0.1", "2025.1": "15.0.1", "2026.1": "17.0.0" },
    "ovn-octavia-provider": {
      "2024.1": "6.0.1",
      "2024.2": "7.0.1",
      "2025.1": "8.1.0",
      "2025.2": "9.0.0",
      "2026.1": "10.0.0",
      "2026.2": "11.0.0",
    },
  },
  images: {
    octavia: [rackspace(yearly)],
  },
  forks: {
    "octavia-worker": [["controller_worker", "workers"]],
    // These "threads" are processes. One more checks for stale amphorae.
    "octavia-health-manager": [
      ["health_manager", "health_update_threads"],
      ["health_manager", "stats_update_threads"],
      1,
    ],
  },
  plugins: {
    "api_settings.enabled_provider_drivers": "octavia.api.drivers",
    "driver_agent.enabled_provider_agents": "octavia.driver_agent.provider_agents",
    "certificates.cert_manager": "octavia.cert_manager",
    "controller_worker.amphora_driver": "octavia.amphora.drivers",
    "controller_worker.compute_driver": "octavia.compute.drivers",
    "controller_worker.network_driver": "octavia.network.drivers",
    "controller_worker.statistics_drivers": "octavia.statistics.drivers",
  },
  files: {
    "octavia.conf": {
      namespaces: ["octavia", "octavia.api.drivers.ovn"],
      // octavia/common/config.py
      listedSince: { neutron: "2025.2" },
      unlisted: {
        // octavia/certificates/common/local.py
        certificates: { storage_path: text() },
        // octavia/common/config.py
        service_auth: adapterOptions,
      },
    },
  },
  heatResources: true,
  skylinePages: true,
  horizonPlugin: "octavia_dashboard",
  tempest: {
    plugin: "octavia-tempest-plugin==3.0.0",
    available: "load_balancer",
    tests: /^octavia_tempest_plugin\.tests\.api\./,
  },
};
