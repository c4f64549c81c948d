import type { ServiceDefinition } from "../../service/definition";
import { backendFacts } from "./backend-facts";
import { checks } from "./checks";
import { metrics } from "./metrics";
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
  lasting: [
    {
      options: {
        DEFAULT: [
          "default_availability_zone",
          "default_volume_type",
          "storage_availability_zone",
          "volume_name_template",
        ],
      },
      stays: "volumes keep the value that they were created with",
    },
    {
      options: { DEFAULT: ["enable_new_services"] },
      stays: "services that registered as disabled stay so until you enable them",
    },
  ],
  backup: { disposable: ["cinder-internal-tenant"] },
  backends: { workload: "api", kinds: backendFacts },
  optionDefaults: backendOptions,
  wrongSettings: wrongBackends,
  wrongOptions: wrongDriverOptions,
  checks,
  heartbeats: {
    query: (serviceDownTime) => metrics(serviceDownTime).queries.service_up!,
    disable: "openstack volume service set --disable",
  },
  imageNeeds,
  nodeNeeds,
  secretNeeds,
} as const satisfies ServiceDefinition<CinderSpec>;
