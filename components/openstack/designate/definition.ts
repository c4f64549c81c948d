import { z } from "zod";
import { images } from "../../../releases/images";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { hostName, purgingSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "dns", port: 9001, nodePort: 30901, host: "dns", probe: { path: "/v2/zones" } },
};

const settings = purgingSettings
  .extend({
    nameServers: z.tuple([hostName], hostName).optional(),
    pools: z
      .record(
        z
          .string()
          .regex(
            /^(?!default$)[a-z][a-z0-9]{0,19}$/,
            "a name such as internal, but not default: up to 20 letters and digits",
          ),
        z.strictObject({ nameServers: z.tuple([hostName], hostName) }),
      )
      .optional(),
  })
  .default({});

export type DesignateSpec = CloudSpec<{ designate: z.output<typeof settings> }>;

export const designate = {
  name: "designate",
  kind: "Designate",
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
  backup: { restorableAlone: true },
  images: ({ settings }) => [images(settings.imageRegistry).bind],
} as const satisfies ServiceDefinition<DesignateSpec>;
