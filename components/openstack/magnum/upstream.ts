import { sessionOptions } from "../../../releases/catalogue/keystoneauth";
import { flag, text } from "../../../releases/catalogue/option-types";
import { airship, rackspace, yearly } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    magnum: {
      "2024.1": "18.0.1",
      "2024.2": "19.0.1",
      "2025.1": "20.0.2",
      "2025.2": "21.0.1",
      "2026.1": "22.0.0",
      "2026.2": "23.0.0",
    },
    "magnum-capi-helm": { "2024.1": "1.2.1", "2025.1": "1.2.1", "2026.1": "1.4.0" },
    "magnum-ui": { "2024.1": "14.0.0", "2025.1": "16.1.0", "2026.1": "18.0.0" },
  },
  images: {
    magnum: [
      rackspace(yearly, { has: ["magnum-capi-helm"] }),
      airship(["2024.2", "2025.2"], { lacks: ["magnum-capi-helm"] }),
    ],
  },
  forks: { "magnum-conductor": [["conductor", "workers"]] },
  files: {
    "magnum.conf": {
      namespaces: ["magnum.conf"],
      unlisted: {
        // magnum/conf/cinder.py
        cinder_client: { ca_file: text(), cert_file: text(), key_file: text(), insecure: flag(false) },
        // magnum/conf/keystone.py
        keystone_auth: sessionOptions,
      },
    },
  },
  heatResources: true,
  skylinePages: true,
  horizonPlugin: "magnum_ui",
  tempest: {
    plugin: "magnum-tempest-plugin==2.7.0",
    available: "magnum",
    tests: /^magnum_tempest_plugin\.tests\.api\.v1\.test_/,
  },
  workarounds: [
    {
      script: "magnum_api.py",
      upstream: "The list of templates and the statistics leak a database connection",
      seenIn: "2026.2",
    },
    {
      script: "magnum_conductor.py",
      upstream: "The Octavia provider defaults to amphora, and a missing CA file is an error",
    },
  ],
};
