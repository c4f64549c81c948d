import { type KubeObject, podSpec } from "../../chart/object";
import type { LastingEffect } from "../../service/lasting";

/** The arguments BRIDGE=ADDRESS/LENGTH of ovn/scripts/openvswitch.sh. */
function bridgeAddresses(object: KubeObject): string[] {
  if (object.kind !== "DaemonSet" || object.metadata.name !== "ovn-vswitchd") return [];
  const containers = podSpec(object)!.containers as { command?: string[] }[];
  return containers.flatMap(({ command = [] }) => command).filter((word) => /^\w[\w.-]*=.+\/\d+$/.test(word));
}

/** Neutron's maintenance worker, with scripts/ovn_maintenance.py, applies the other options to what OVN already has. */
export const lasting: LastingEffect[] = [
  {
    options: {
      DEFAULT: ["global_physnet_mtu"],
      ml2: ["overlay_ip_version", "path_mtu", "physical_network_mtus"],
      ml2_type_geneve: ["max_header_size"],
    },
    stays: "networks keep the MTU that they were created with; change it with `openstack network set --mtu`",
  },
  {
    options: { DEFAULT: ["base_mac", "default_availability_zones", "vlan_transparent"] },
    stays: "ports, networks and routers keep the value that they were created with",
  },
  {
    options: { ovs: ["igmp_flood", "igmp_flood_reports"] },
    stays: "from 2025.1, provider networks keep the value that they were created with",
  },
  {
    options: { ovn: ["ovn_metadata_enabled", "stateless_nat_enabled"] },
    stays: "networks and floating IPs keep the value that they were created with",
  },
  {
    setting: "neutron.providerNetworks",
    partsIn: bridgeAddresses,
    stays: "an address that is removed stays on its bridge until the node reboots",
  },
];
