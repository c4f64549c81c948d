import { z } from "zod";
import { nameClash } from "../../service/ceph-settings";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { storeNeeds, storeSecret } from "../../service/needs";
import { purgingSettings, sharedStorage, webServers } from "../../service/settings";
import { storageNameExcept } from "../../service/storage";
import { imageStore, storeFacts, storeGroups, storesOf } from "./stores";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "image", port: 9292, nodePort: 30292, host: "image", probe: { path: "/v2/images" } },
};

const settings = purgingSettings
  .extend({
    storage: sharedStorage.optional(),
    stores: z.record(storageNameExcept("barbican"), imageStore).optional(),
    webServers,
  })
  .default({});

export type GlanceSpec = CloudSpec<{ glance: z.output<typeof settings> }>;

export const glance = {
  name: "glance",
  kind: "Glance",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
  lasting: [
    {
      options: { DEFAULT: ["hashing_algorithm"], glance_store: ["default_backend"] },
      stays: "images keep the value that they were uploaded with",
    },
  ],
  backup: { disposable: ["glance-limits"], restorableAlone: true },
  backends: { workload: "api", kinds: [storeFacts] },
  optionDefaults: ({ settings }) => {
    const { enabled_backends, groups } = storeGroups(storesOf(settings));
    return { "glance-api.conf": { DEFAULT: { enabled_backends }, ...groups } };
  },
  wrongSettings: ({ settings }) =>
    settings.ceph && Object.keys(storesOf(settings)).length === 0
      ? ["genestack:glance.stores: is {}, must be at least one store, unless genestack:ceph holds the images"]
      : nameClash("images", settings, "glance.stores", settings.glance?.stores),
  imageNeeds: ({ settings }) =>
    Object.entries(storesOf(settings)).flatMap(([name, { type }]) =>
      storeNeeds(`glance.stores.${name}`, "glance", type),
    ),
  secretNeeds: ({ settings }) =>
    Object.entries(settings.glance.stores ?? {}).flatMap(([name, store]) =>
      storeSecret(`glance.stores.${name}`, store),
    ),
  volumeNeeds: ({ settings }) =>
    Object.values(storesOf(settings)).some(({ type }) => type === "file")
      ? [
          {
            claim: "glance-images",
            storageClass: settings.glance.storage?.storageClass,
            alternative:
              "store images elsewhere with genestack:glance.stores, which may be {} with genestack:ceph",
          },
        ]
      : [],
} as const satisfies ServiceDefinition<GlanceSpec>;
