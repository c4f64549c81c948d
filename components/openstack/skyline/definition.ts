import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  console: {
    port: 9999,
    nodePort: 30999,
    host: "skyline",
    probe: { path: "/api/openstack/skyline/api/v1/contrib/regions" },
  },
};

export const skyline = {
  name: "skyline",
  kind: "Skyline",
  byDefault: true,
  // Every login asks Neutron for its extensions.
  requires: ["keystone", "neutron"],
  endpoints,
  settings: serviceSettings.default({}),
  upstream,
} as const satisfies ServiceDefinition;
