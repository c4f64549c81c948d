import { z } from "zod";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { storeNeeds, storeSecret } from "../../service/needs";
import { purgingSettings, sharedStorage } from "../../service/settings";
import { measureStore, storeFacts } from "./stores";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "metric",
    port: 8041,
    nodePort: 30041,
    host: "metric",
    probe: { path: "/v1/resource/generic" },
  },
};

const settings = purgingSettings
  .extend({
    storage: sharedStorage.optional(),
    store: measureStore.optional(),
  })
  .default({});

export type GnocchiSpec = CloudSpec<{ gnocchi: z.output<typeof settings> }>;

export const gnocchi = {
  name: "gnocchi",
  kind: "Gnocchi",
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
  backends: { workload: "api", kinds: [storeFacts] },
  imageNeeds: ({ settings }) => storeNeeds("gnocchi.store", "gnocchi", settings.gnocchi.store?.type),
  secretNeeds: ({ settings }) => storeSecret("gnocchi.store", settings.gnocchi.store),
  volumeNeeds: ({ settings: { gnocchi } }) =>
    (gnocchi.store?.type ?? "file") === "file"
      ? [
          {
            claim: "gnocchi-measures",
            storageClass: gnocchi.storage?.storageClass,
            alternative: "store measures elsewhere with genestack:gnocchi.store",
          },
        ]
      : [],
} as const satisfies ServiceDefinition<GnocchiSpec>;
