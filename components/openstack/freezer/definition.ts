import type { ServiceDefinition } from "../../service/definition";
import { purgingSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "backup", port: 9090, nodePort: 30090, host: "backup", probe: { path: "/v2/PROJECT/jobs" } },
};

export const freezer = {
  name: "freezer",
  kind: "Freezer",
  requires: ["keystone"],
  endpoints,
  settings: purgingSettings.default({}),
  upstream,
} as const satisfies ServiceDefinition;
