import { z } from "zod";
import { images } from "../../../releases/images";
import type { BackendFacts } from "../../service/backend-facts";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { partsByFile } from "../../service/lasting";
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

/** Removing a pool removes its DNS servers. */
const pools: BackendFacts = {
  noun: "pool",
  setting: "pools",
  resources: "zones",
  enabled: (files) =>
    Object.keys(files).flatMap((file) => {
      const match = /^pool(?:-(.+))?\.json$/.exec(file);
      return match ? { name: match[1] ?? "default", options: {} } : [];
    }),
  // Each pool has a catalog zone of its own.
  usage: `SELECT pools.name, COUNT(*) FROM zones JOIN pools ON pools.id = zones.pool_id
    WHERE zones.deleted = '0' AND zones.action <> 'DELETE' AND zones.type <> 'CATALOG' GROUP BY 1`,
};

export const designate = {
  name: "designate",
  kind: "Designate",
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
  lasting: [
    {
      options: {
        DEFAULT: [
          "default_soa_expire",
          "default_soa_minimum",
          "default_soa_refresh_max",
          "default_soa_refresh_min",
          "default_soa_retry",
          "default_ttl",
        ],
      },
      stays: "zones keep the value that they were created with",
    },
    {
      setting: "designate.pools",
      partsIn: partsByFile(/^pool-(.+)\.json$/),
      stays: "a pool that is removed stays in Designate's database, without DNS servers",
    },
  ],
  backup: { restorableAlone: true },
  backends: { workload: "worker", kinds: [pools] },
  images: ({ settings }) => [images(settings.imageRegistry).bind],
} as const satisfies ServiceDefinition<DesignateSpec>;
