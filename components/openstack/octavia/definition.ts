import { images } from "../../../releases/images";
import type { ServiceDefinition } from "../../service/definition";
import { amphoraImageOf, amphoraSecret, checkAmphorae, octaviaSettings, type OctaviaSpec } from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "load-balancer",
    port: 9876,
    nodePort: 30976,
    host: "load-balancer",
    probe: { path: "/v2/lbaas/loadbalancers" },
  },
};

export const octavia = {
  name: "octavia",
  kind: "Octavia",
  requires: ["keystone", "neutron"],
  endpoints,
  settings: octaviaSettings,
  upstream,
  backup: { optionalKeys: ({ settings }) => (settings.octavia.amphora ? [amphoraSecret] : []) },
  check: checkAmphorae,
  images: ({ settings }) => {
    if (!settings.octavia.amphora) return [];
    const disk = amphoraImageOf(settings);
    return [images(settings.imageRegistry).valkey, ...(disk ? [disk] : [])];
  },
} as const satisfies ServiceDefinition<OctaviaSpec>;
