import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  dashboard: { port: 8080, nodePort: 30080, host: "dashboard", probe: { path: "/auth/login/" } },
};

export const horizon = {
  name: "horizon",
  kind: "Horizon",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings: serviceSettings.default({}),
  upstream,
} as const satisfies ServiceDefinition;
