import { z } from "zod";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { storeNeeds } from "../../service/needs";
import { serviceSettings, sharedStorage, webServers } from "../../service/settings";
import { storageName } from "../../service/storage";
import { imageStore, storeGroups, usualStores } from "./stores";
import { upstream } from "./upstream";

export const endpoints = { api: { type: "image", port: 9292, nodePort: 30292, host: "image" } };

const settings = serviceSettings
  .extend({
    storage: sharedStorage.optional(),
    stores: z
      .record(storageName, imageStore)
      .refine((stores) => Object.keys(stores).length > 0, "at least one store")
      .optional(),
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
  backup: { disposable: ["glance-limits"], restorableAlone: true },
  optionDefaults: ({ settings }) => {
    const { enabled_backends, groups } = storeGroups(settings.glance?.stores ?? usualStores);
    return { "glance-api.conf": { DEFAULT: { enabled_backends }, ...groups } };
  },
  imageNeeds: ({ settings }) =>
    Object.entries(settings.glance.stores ?? {}).flatMap(([name, { type }]) =>
      storeNeeds(`glance.stores.${name}`, "glance", type),
    ),
} as const satisfies ServiceDefinition<GlanceSpec>;
