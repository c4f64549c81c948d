import { pluginOptions, sessionOptions } from "../../../releases/catalogue/keystoneauth";
import { flag, whole } from "../../../releases/catalogue/option-types";
import { airship, dockerHub, rackspace, sinceDalmatian, yearly } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    masakari: {
      "2024.1": "17.0.0",
      "2024.2": "18.0.0",
      "2025.1": "19.1.0",
      "2025.2": "20.0.0",
      "2026.1": "21.0.0",
      "2026.2": "22.0.0",
    },
    "masakari-dashboard": { "2024.1": "10.0.0", "2025.1": "12.0.0", "2026.1": "14.0.0" },
    "masakari-monitors": {
      "2024.1": "17.0.1",
      "2024.2": "18.0.0",
      "2025.1": "19.0.0",
      "2025.2": "20.0.0",
      "2026.1": "21.0.0",
      "2026.2": "22.0.0",
    },
  },
  images: {
    masakari: [
      airship(sinceDalmatian, { unconfirmed: ["cryptography"] }),
      dockerHub(["2024.1"], { unconfirmed: ["cryptography"] }),
    ],
    "masakari-monitors": [rackspace(yearly), dockerHub(["2024.2"])],
  },
  files: {
    "masakari.conf": {
      namespaces: ["masakari.conf", "customized_recovery_flow_opts"],
      unlisted: {
        // masakari/conf/nova.py
        DEFAULT: sessionOptions,
      },
    },
    "masakarimonitors.conf": {
      namespaces: ["masakarimonitors.conf"],
      unlisted: {
        // masakarimonitors/conf/api.py
        api: { ...pluginOptions, ...sessionOptions },
        // masakarimonitors/introspectiveinstancemonitor/cache.py
        constraint_validation_cache: { caching: flag(true), expiration_time: whole(604800) },
        resource_finder_cache: { caching: flag(true), expiration_time: whole(604800) },
        service_extension_cache: { caching: flag(true), expiration_time: whole(604800) },
      },
    },
  },
  skylinePages: true,
  horizonPlugin: "masakaridashboard",
  workarounds: [
    {
      script: "masakari_engine.py",
      upstream: "On SIGTERM, the engine abandons its evacuations",
      seenIn: "2026.2",
    },
  ],
};
