import type { ServiceDefinition } from "../../service/definition";
import { backendFacts } from "./backend-facts";
import { imageNeeds, nodeNeeds, secretNeeds } from "./needs";
import {
  backendOptions,
  cinderSettings,
  type CinderSpec,
  wrongBackends,
  wrongDriverOptions,
} from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "block-storage",
    aliases: ["volumev3"],
    port: 8776,
    nodePort: 30776,
    host: "block-storage",
    probe: { path: "/volumes" },
  },
};

export const cinder = {
  name: "cinder",
  kind: "Cinder",
  byDefault: true,
  requires: ["keystone", "glance"],
  endpoints,
  settings: cinderSettings,
  upstream,
  backup: { disposable: ["cinder-internal-tenant"] },
  backends: { workload: "api", kinds: backendFacts },
  optionDefaults: backendOptions,
  wrongSettings: wrongBackends,
  wrongOptions: wrongDriverOptions,
  imageNeeds,
  nodeNeeds,
  secretNeeds,
} as const satisfies ServiceDefinition<CinderSpec>;
