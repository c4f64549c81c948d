import { rackspace, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    // Gnocchi is released independently: these versions were current with each release.
    gnocchi: {
      "2024.1": "4.6.4",
      "2024.2": "4.6.4",
      "2025.1": "4.6.6",
      "2025.2": "4.7.0",
      "2026.1": "4.7.1",
      "2026.2": "4.7.1",
    },
  },
  images: {
    // Gnocchi is released independently, and works with any OpenStack release.
    gnocchi: [
      rackspace(tableReleases, {
        tag: "4.7-latest",
        has: ["Ceph client", "cryptography"],
        lacks: ["boto3"],
        // Installed for Debian's Python 3.11, while Gnocchi runs on 3.12.
        unconfirmed: ["python-memcached"],
      }),
    ],
  },
  forks: {
    // One more is the janitor, which expunges deleted metrics.
    "gnocchi-metricd": [["metricd", "workers"], 1],
  },
  plugins: {
    "storage.driver": "gnocchi.storage",
    "incoming.driver": "gnocchi.incoming",
  },
  files: {
    "gnocchi.conf": { namespaces: ["gnocchi"] },
  },
  tempest: {
    plugin: "telemetry-tempest-plugin==2.5.0",
    available: "gnocchi",
    tests: /^telemetry_tempest_plugin\.scenario\.test_gnocchi\./,
  },
  workarounds: [
    {
      script: "gnocchi_api.py",
      upstream: "A user can give a resource to any project, and add metrics to any resource",
      seenIn: "2026.1",
    },
    {
      script: "gnocchi_upgrade.py",
      upstream: "A second run on S3 fails with `BucketAlreadyOwnedByYou`",
      seenIn: "2026.1",
    },
  ],
};
