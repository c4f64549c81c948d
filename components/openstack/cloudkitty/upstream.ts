import { pluginOptions, sessionOptions } from "../../../releases/catalogue/keystoneauth";
import { flag, text, whole } from "../../../releases/catalogue/option-types";
import { airship, rackspace } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    cloudkitty: {
      "2024.1": "20.1.0",
      "2024.2": "21.0.1",
      "2025.1": "22.1.0",
      "2025.2": "23.0.0",
      "2026.1": "24.0.0",
      "2026.2": "25.0.0",
    },
  },
  images: {
    cloudkitty: [
      rackspace(["2025.1", "2026.1"], { unconfirmed: ["cryptography"] }),
      rackspace(["2024.1"]),
      airship(["2024.2", "2025.2"], { unconfirmed: ["cryptography"] }),
    ],
  },
  forks: {
    "cloudkitty_processor.py": [
      ["orchestrator", "max_workers"],
      ["orchestrator", "max_workers_reprocessing"],
    ],
  },
  plugins: {
    "fetcher.backend": "cloudkitty.fetchers",
    "collect.collector": "cloudkitty.collector.backends",
  },
  files: {
    "cloudkitty.conf": {
      namespaces: ["cloudkitty.common.config"],
      unlisted: {
        // cloudkitty/api/v1/__init__.py
        api: { pecan_debug: flag(false) },
        // cloudkitty/collector/gnocchi.py
        collector_gnocchi: { ...pluginOptions, ...sessionOptions },
        // cloudkitty/fetcher/gnocchi.py and keystone.py
        fetcher_gnocchi: sessionOptions,
        fetcher_keystone: { ...pluginOptions, ...sessionOptions },
        // cloudkitty/storage/v2/__init__.py
        storage: { retention_period: whole(2400) },
        // cloudkitty/storage/v1/hybrid: __init__.py, backends/gnocchi.py
        storage_hybrid: { backend: text("gnocchi") },
        storage_gnocchi: { ...pluginOptions, ...sessionOptions },
      },
    },
  },
  tempest: {
    plugin: "cloudkitty-tempest-plugin==3.1.0",
    tests: /^cloudkitty_tempest_plugin\.tests\.api\./,
  },
  workarounds: [
    {
      script: "cloudkitty_processor.py",
      upstream:
        "Rating of a new project starts on the first of the month; an interrupted period is billed twice",
      seenIn: "2026.1",
    },
  ],
};
