import { images } from "../../../releases/images";
import { type BackendFacts, listedIn } from "../../service/backend-facts";
import type { ServiceDefinition } from "../../service/definition";
import type { NodeNeed } from "../../service/needs";
import type { Network } from "../ovn/network";
import { checks } from "./checks";
import { lasting } from "./lasting";
import { networkOf, neutronSettings, type NeutronSpec } from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "network", port: 9696, nodePort: 30696, host: "network", probe: { path: "/v2.0/networks" } },
};

const datapathNeeds: Record<Network["datapath"], NodeNeed> = {
  system: {
    feature: "kernel module openvswitch",
    setting: "genestack:neutron.datapath: system",
    remedy: "set datapath: userspace under genestack:neutron, or install the kernel modules",
  },
  userspace: {
    feature: "/dev/net/tun",
    setting: "genestack:neutron.datapath: userspace",
    remedy: "modprobe tun",
  },
};

const providerNetworks: BackendFacts = {
  noun: "provider network",
  setting: "providerNetworks",
  resources: "networks",
  enabled: listedIn("ml2_conf.ini", {
    ml2_type_flat: "flat_networks",
    ml2_type_vlan: "network_vlan_ranges",
  }),
  succeeds: (current, next) => next.name === current.name || next.name === "*",
  usage: "SELECT physical_network, COUNT(DISTINCT network_id) FROM networksegments GROUP BY 1",
};

/** Networks keep their type, VNI and MTU, which do not fit another encapsulation. */
const networkTypes: BackendFacts = {
  noun: "network type",
  setting: "tunnel",
  resources: "networks",
  enabled: listedIn("ml2_conf.ini", { ml2: "type_drivers" }),
  usage: "SELECT network_type, COUNT(DISTINCT network_id) FROM networksegments GROUP BY 1",
};

export const neutron = {
  name: "neutron",
  kind: "Neutron",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings: neutronSettings,
  upstream,
  lasting,
  checks,
  backup: { disposable: ["ovn-tls", "ovn-node-ca"] },
  backends: { workload: "api", kinds: [providerNetworks, networkTypes] },
  agentRoles: { neutron: ["network", "compute"], ovn: ["network", "compute"] },
  images: ({ settings }) => {
    const { ovn, openvswitch } = images(settings.imageRegistry);
    return [ovn, openvswitch];
  },
  nodeNeeds: (spec) => [datapathNeeds[networkOf(spec).datapath]],
} as const satisfies ServiceDefinition<NeutronSpec>;
