import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    barbican: {
      "2024.1": "18.0.0",
      "2024.2": "19.0.0",
      "2025.1": "20.0.0",
      "2025.2": "21.0.0",
      "2026.1": "22.0.0",
      "2026.2": "23.0.0",
    },
    // The KMIP plugin registers its options only if this can be imported.
    pykmip: { "2024.1": "*", "2024.2": "*", "2025.1": "*", "2025.2": "*", "2026.1": "*", "2026.2": "*" },
  },
  images: {
    barbican: [airship(tableReleases)],
  },
  forks: { "barbican-worker": [["queue", "asynchronous_workers"]] },
  plugins: {
    "crypto.enabled_crypto_plugins": "barbican.crypto.plugin",
    "secretstore.enabled_secretstore_plugins": "barbican.secretstore.plugin",
  },
  files: {
    "barbican.conf": {
      namespaces: [
        "barbican.common.config",
        "barbican.plugin.crypto",
        "barbican.plugin.crypto.p11",
        "barbican.plugin.crypto.simple",
        "barbican.plugin.dogtag",
        "barbican.plugin.secret_store",
        "barbican.plugin.secret_store.kmip",
        "barbican.plugin.secret_store.vault",
      ],
      namings: [
        // barbican/plugin/util/multiple_backends.py
        {
          family: "secretstore",
          list: ["secretstore", "stores_lookup_suffix"],
          prefix: "secretstore:",
        },
      ],
    },
  },
  heatResources: true,
  skylinePages: true,
  tempest: { plugin: "barbican-tempest-plugin==4.3.0", available: "barbican" },
  workarounds: [
    {
      script: "barbican_purge.py",
      upstream: "The payload of an expired secret never ages, and then fails every purge",
      seenIn: "2026.1",
    },
  ],
};
