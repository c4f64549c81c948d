import type { ServiceDefinition } from "../../service/definition";
import { checks } from "./checks";
import { lasting } from "./lasting";
import { metrics } from "./metrics";
import { imageNeeds, nodeNeeds } from "./needs";
import {
  checkVolumes,
  libvirtImageOf,
  novaSettings,
  type NovaSpec,
  runsLibvirt,
  wrongGroupNames,
  wrongGroupOptions,
} from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "compute", port: 8774, nodePort: 30774, host: "compute", probe: { path: "/servers" } },
  novncproxy: { port: 6080, nodePort: 30680, host: "novnc" },
};

export const nova = {
  name: "nova",
  kind: "Nova",
  byDefault: true,
  requires: ["keystone", "glance", "placement", "neutron"],
  endpoints,
  settings: novaSettings,
  upstream,
  lasting,
  backup: { disposable: ["nova-limits", "nova-node-certificates", "nova-node-ca"] },
  agentRoles: { nova: ["compute"] },
  wrongSettings: wrongGroupNames,
  wrongOptions: wrongGroupOptions,
  check: checkVolumes,
  checks,
  heartbeats: {
    query: (serviceDownTime) => metrics(serviceDownTime).queries.service_up!,
    disable: "openstack compute service set --disable",
  },
  images: (spec) => (runsLibvirt(spec) ? [libvirtImageOf(spec.settings)] : []),
  imageNeeds,
  nodeNeeds,
} as const satisfies ServiceDefinition<NovaSpec>;
