import { adapterOptions, pluginOptions, sessionOptions } from "../../../releases/catalogue/keystoneauth";
import { during, texts } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    "openstack-heat": {
      "2024.1": "22.0.1",
      "2024.2": "23.0.0",
      "2025.1": "24.1.2",
      "2025.2": "25.0.2",
      "2026.1": "26.0.2",
      "2026.2": "27.0.1",
    },
    "heat-dashboard": { "2024.1": "11.0.0", "2025.1": "13.0.0", "2026.1": "15.0.0" },
  },
  images: {
    heat: [airship(tableReleases)],
  },
  forks: { "heat-engine": [["DEFAULT", "num_engine_workers"]] },
  files: {
    "heat.conf": {
      namespaces: [
        "heat.api.aws.ec2token",
        "heat.common.cache",
        "heat.common.config",
        "heat.common.context",
        "heat.common.crypt",
        "heat.common.wsgi",
        "heat.engine.clients",
        "heat.engine.clients.os.keystone.heat_keystoneclient",
        "heat.engine.hot.functions",
        "heat.engine.notification",
        "heat.engine.resources",
      ],
      unlisted: {
        // heat/cmd/all.py
        heat_all: during("2024.1-2025.1", { enabled_services: texts(["engine", "api", "api_cfn"]) }),
      },
      namings: [
        // heat/api/aws/ec2token.py
        {
          family: "cloud",
          list: ["ec2authtoken", "clouds"],
          prefix: "ec2authtoken.",
          options: { ...pluginOptions, ...sessionOptions, ...adapterOptions },
        },
      ],
    },
  },
  skylinePages: true,
  horizonPlugin: "heat_dashboard",
  tempest: { plugin: "heat-tempest-plugin==2.5.0", available: "heat" },
  workarounds: [
    {
      script: "heat_cfn.py",
      upstream: "Heat verifies signatures without credentials, which Keystone refuses",
      fixedIn: "2025.1",
    },
    {
      script: "heat_signals.py",
      upstream: "No policy applies to signals through the CloudFormation API",
      seenIn: "2026.1",
    },
  ],
};
