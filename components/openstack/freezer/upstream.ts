import { text, textOptions } from "../../../releases/catalogue/option-types";
import { airship, rackspace } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    "freezer-api": { "2025.1": "16.0.0", "2025.2": "17.0.0", "2026.1": "18.0.0", "2026.2": "19.0.0" },
    freezer: { "2025.1": "16.0.0", "2025.2": "17.0.0", "2026.1": "18.0.0", "2026.2": "19.0.0" },
  },
  images: {
    freezer: [rackspace(["2025.1", "2026.1"]), airship(["2025.2"], { repository: "freezer-api" })],
  },
  files: {
    "freezer-agent.conf": { namespaces: ["freezer-agent"] },
    "freezer-api.conf": {
      namespaces: ["freezer-api"],
      namings: [
        // freezer_api/db: base.py, elasticsearch/driver.py
        {
          family: "database",
          list: ["storage", "backend"],
          options: {
            ...textOptions("host", "username", "index", "ca_certs", "select_mapping"),
            password: { type: "string", secret: true },
            hosts: { type: "list", items: text() },
            timeout: { type: "integer" },
            retries: { type: "integer" },
            use_ssl: { type: "boolean" },
            verify_certs: { type: "boolean" },
            number_of_replicas: { type: "integer" },
            erase: { type: "boolean" },
          },
        },
      ],
    },
    "freezer-scheduler.conf": { namespaces: ["freezer-scheduler"] },
  },
  tempest: {
    plugin: "freezer-tempest-plugin==3.2.0",
    available: "freezer",
    tests: /^freezer_tempest_plugin\.tests\.freezer_api\./,
  },
  workarounds: [
    {
      script: "freezer_wsgi.py",
      upstream: "The version document at `/` has no body, and a URL may name any project",
      seenIn: "2026.1",
    },
  ],
};
