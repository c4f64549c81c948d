import { airship, rackspace } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    ceilometer: {
      "2024.1": "22.0.1",
      "2024.2": "23.0.2",
      "2025.1": "24.0.2",
      "2025.2": "25.0.0",
      "2026.1": "26.0.0",
      "2026.2": "27.0.0",
    },
  },
  images: {
    ceilometer: [
      rackspace(["2025.1", "2026.1"], { has: ["libvirt-python"] }),
      airship(["2024.1", "2024.2", "2025.2"], { lacks: ["libvirt-python"] }),
    ],
  },
  files: {
    "ceilometer.conf": {
      namespaces: ["ceilometer", "ceilometer-auth"],
      // ceilometer/keystone_client.py
      listedSince: { service_credentials: "2026.1" },
    },
  },
  workarounds: [
    {
      script: "ceilometer_notification.py",
      upstream: "Volume notifications have the type's ID, while polling has its name",
      seenIn: "2026.1",
    },
    {
      script: "ceilometer_polling.py",
      upstream: "No health check; 2026.1 calls Neutron's public endpoint, and 2026.2 polls no volumes",
    },
  ],
};
