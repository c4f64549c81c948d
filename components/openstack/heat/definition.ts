import { z } from "zod";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { purgingSettings, webServers } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "orchestration",
    port: 8004,
    nodePort: 30004,
    host: "orchestration",
    probe: { path: "/stacks" },
  },
  cfn: { type: "cloudformation", port: 8000, nodePort: 30000, host: "cloudformation" },
};

const settings = purgingSettings.extend({ webServers }).default({});

export type HeatSpec = CloudSpec<{ heat: z.output<typeof settings> }>;

export const heat = {
  name: "heat",
  kind: "Heat",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
  lasting: [
    {
      options: { DEFAULT: ["deferred_auth_method", "encrypt_parameters_and_properties"] },
      stays: "stacks keep the value that they were created with",
    },
  ],
  backup: { keys: ["heat-encryption"], restorableAlone: true },
} as const satisfies ServiceDefinition<HeatSpec>;
