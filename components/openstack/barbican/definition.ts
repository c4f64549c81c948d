import type { ServiceDefinition } from "../../service/definition";
import { purgingSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "key-manager",
    port: 9311,
    nodePort: 30311,
    host: "key-manager",
    probe: { path: "/v1/secrets" },
  },
};

export const barbican = {
  name: "barbican",
  kind: "Barbican",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings: purgingSettings.default({}),
  upstream,
  backup: { keys: ["barbican-kek"], restorableAlone: true },
} as const satisfies ServiceDefinition;
