import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "placement",
    port: 8778,
    nodePort: 30778,
    host: "placement",
    probe: { path: "/usages?project_id=PROJECT", headers: { "openstack-api-version": "placement 1.20" } },
  },
};

export const placement = {
  name: "placement",
  kind: "Placement",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings: serviceSettings.default({}),
  upstream,
} as const satisfies ServiceDefinition;
