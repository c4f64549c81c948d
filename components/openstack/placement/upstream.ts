import { flag } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    "openstack-placement": {
      "2024.1": "11.0.1",
      "2024.2": "12.0.2",
      "2025.1": "13.0.1",
      "2025.2": "14.0.0",
      "2026.1": "15.0.0",
      "2026.2": "16.0.0",
    },
  },
  images: {
    placement: [airship(tableReleases)],
  },
  files: {
    "placement.conf": {
      namespaces: ["placement.conf"],
      unlisted: {
        // placement/conf/placement.py
        DEFAULT: { log_options: flag(true) },
      },
    },
  },
  skylinePages: true,
};
