import { z } from "zod";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { purgingSettings } from "../../service/settings";
import { pricedIn, prices } from "./prices";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "rating", port: 8889, nodePort: 30889, host: "rating", probe: { path: "/v1/info/config" } },
};

const settings = purgingSettings.extend({ prices: prices.optional() }).default({});

export type CloudkittySpec = CloudSpec<{ cloudkitty: z.output<typeof settings> }>;

export const cloudkitty = {
  name: "cloudkitty",
  kind: "Cloudkitty",
  requires: ["keystone", "ceilometer", "gnocchi"],
  endpoints,
  settings,
  upstream,
  lasting: [
    {
      setting: "cloudkitty.prices",
      partsIn: pricedIn,
      stays:
        "a price that is removed is still charged until you delete it with `openstack rating hashmap mapping delete`",
    },
  ],
} as const satisfies ServiceDefinition<CloudkittySpec>;
