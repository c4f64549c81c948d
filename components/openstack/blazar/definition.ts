import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "reservation", port: 1234, nodePort: 31234, host: "reservation", probe: { path: "/leases" } },
};

export const blazar = {
  name: "blazar",
  kind: "Blazar",
  requires: ["keystone", "neutron", "nova", "placement"],
  endpoints,
  settings: serviceSettings.default({}),
  upstream,
} as const satisfies ServiceDefinition;
