import { images } from "../../../releases/images";
import { type BackendFacts, listedIn } from "../../service/backend-facts";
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

/** Octavia can neither fail over nor delete a load balancer without its provider. */
const providers: BackendFacts = {
  noun: "provider",
  setting: "amphora",
  resources: "load balancers",
  enabled: listedIn("octavia.conf", { api_settings: "enabled_provider_drivers" }),
  usage: "SELECT provider, COUNT(*) FROM load_balancer WHERE provisioning_status <> 'DELETED' GROUP BY 1",
};

export const octavia = {
  name: "octavia",
  kind: "Octavia",
  requires: ["keystone", "neutron"],
  endpoints,
  settings: octaviaSettings,
  upstream,
  backup: { optionalKeys: ({ settings }) => (settings.octavia.amphora ? [amphoraSecret] : []) },
  backends: { workload: "api", kinds: [providers] },
  check: checkAmphorae,
  images: ({ settings }) => {
    if (!settings.octavia.amphora) return [];
    const disk = amphoraImageOf(settings);
    return [images(settings.imageRegistry).valkey, ...(disk ? [disk] : [])];
  },
} as const satisfies ServiceDefinition<OctaviaSpec>;
