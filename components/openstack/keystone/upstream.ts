import { textOptions } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    keystone: {
      "2024.1": "25.0.0",
      "2024.2": "26.1.1",
      "2025.1": "27.1.0",
      "2025.2": "28.1.0",
      "2026.1": "29.1.0",
      "2026.2": "30.0.0",
    },
  },
  images: {
    keystone: [airship(tableReleases)],
  },
  plugins: {
    "identity.driver": "keystone.identity",
    "assignment.driver": "keystone.assignment",
    "resource.driver": "keystone.resource",
    "catalog.driver": "keystone.catalog",
    "token.provider": "keystone.token.provider",
    "unified_limit.enforcement_model": "keystone.unified_limit.model",
  },
  files: {
    "keystone.conf": {
      namespaces: ["keystone"],
      namings: [
        // keystone/federation/utils.py: a protocol is also a method of authentication
        {
          family: "protocol",
          list: ["auth", "methods"],
          options: textOptions("remote_id_attribute"),
        },
      ],
    },
  },
  skylinePages: true,
  tempest: { plugin: "keystone-tempest-plugin==0.18.0" },
  workarounds: [
    { script: "keystone_totp.py", upstream: "A TOTP code alone logs in a user who has no MFA rules" },
    { script: "bootstrap.py", upstream: "`keystone-manage bootstrap` cannot set user options" },
  ],
};
