import type { Option } from "../../../releases/catalogue/model";
import { airship, rackspace, yearly } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

const endpointType: Option = {
  type: "string",
  choices: ["admin", "internal", "public"],
  default: "internal",
};

export const upstream: Upstream = {
  packages: {
    blazar: { "2025.1": "15.1.0", "2025.2": "16.0.0", "2026.1": "17.0.0", "2026.2": "18.0.0" },
    // Nova's scheduler filter for reservations.
    "blazar-nova": { "2024.1": "5.0.0", "2025.1": "7.0.0", "2026.1": "9.0.0" },
  },
  images: {
    blazar: [rackspace(yearly), airship(["2025.2"])],
  },
  plugins: {
    "manager.plugins": "blazar.resource.plugins",
  },
  files: {
    "blazar.conf": {
      namespaces: ["blazar"],
      unlisted: {
        // blazar/utils/openstack: neutron.py, placement.py
        neutron: { endpoint_type: endpointType },
        placement: { endpoint_type: endpointType },
      },
    },
  },
  heatResources: true,
  tempest: {
    plugin: "blazar-tempest-plugin==0.15.0",
    available: "blazar",
    // Its API tests only know DevStack's addresses. Each scenario reserves a whole host, which must have no instance.
    tests: /^blazar_tempest_plugin\.tests\.scenario\./,
    scenarios: true,
  },
  workarounds: [
    {
      script: "blazar_manager.py",
      upstream:
        "SIGTERM abandons lease events; database connections leak; an update can set a lease's project",
      seenIn: "2026.2",
    },
  ],
};
