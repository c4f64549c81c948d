import { images } from "../../../releases/images";
import { type BackendFacts, listedIn } from "../../service/backend-facts";
import type { ServiceDefinition } from "../../service/definition";
import { partsByFile } from "../../service/lasting";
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
  lasting: [
    {
      options: {
        api_settings: [
          "default_listener_ciphers",
          "default_listener_tls_versions",
          "default_provider_driver",
        ],
        controller_worker: ["loadbalancer_topology"],
        haproxy_amphora: ["timeout_client_data", "timeout_member_connect", "timeout_member_data"],
      },
      stays: "load balancers and listeners keep the value that they were created with",
    },
    {
      setting: "octavia.amphora",
      partsIn: partsByFile(/^(amphora)\.json$/),
      stays:
        "once it is removed, the amphorae, their network, flavor and image, and the unlimited quotas of Octavia's project stay",
    },
  ],
  backup: { optionalKeys: ({ settings }) => (settings.octavia.amphora ? [amphoraSecret] : []) },
  backends: { workload: "api", kinds: [providers] },
  check: checkAmphorae,
  images: ({ settings }) => {
    if (!settings.octavia.amphora) return [];
    const disk = amphoraImageOf(settings);
    return [images(settings.imageRegistry).valkey, ...(disk ? [disk] : [])];
  },
} as const satisfies ServiceDefinition<OctaviaSpec>;
