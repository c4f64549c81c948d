import { pluginOptions, sessionOptions } from "../../../releases/catalogue/keystoneauth";
import { airship, rackspace } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    zaqar: { "2025.1": "20.1.3", "2025.2": "21.0.3", "2026.1": "22.0.3", "2026.2": "23.0.1" },
  },
  images: {
    zaqar: [rackspace(["2025.1", "2026.1"]), airship(["2025.2"])],
  },
  files: {
    "zaqar.conf": {
      namespaces: ["zaqar"],
      unlisted: {
        // zaqar/common/auth.py
        trustee: { ...pluginOptions, ...sessionOptions },
      },
    },
  },
  heatResources: true,
  tempest: {
    plugin: "zaqar-tempest-plugin==2.1.0",
    available: "zaqar",
    tests: /^zaqar_tempest_plugin\.tests\.v2\./,
  },
  workarounds: [
    {
      script: "zaqar_api.py",
      upstream: "Listing claimed messages without a marker fails with 503",
      seenIn: "2026.1",
    },
    { script: "zaqar_gc.py", upstream: "`zaqar-gc` does nothing", seenIn: "2026.2" },
  ],
};
