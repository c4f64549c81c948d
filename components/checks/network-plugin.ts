import type { KubeObject } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import type { Facts } from "../live/facts";
import type { NetworkPlugin } from "../live/network-plugin";
import { defineCheck, type Finding } from "../live/check";

export function checkNetworkPlugin(
  { networkPlugin, nodes, claims }: Pick<Facts, "networkPlugin" | "nodes" | "claims">,
  { settings, footprint }: Spec,
): Finding[] {
  const hasNeutron = settings.services.includes("neutron");
  const runsOvn = claims.some(({ metadata }) => metadata.name === "data-ovn-nb-0");
  const tunnel = settings.neutron.tunnel ?? footprint.network.tunnel;
  return [
    ...(networkPlugin && hasNeutron ? [foreignOpenvswitch(networkPlugin, runsOvn)] : []),
    ...(networkPlugin?.ignoresLocalTraffic ? [remoteProxies] : []),
    ...(hasNeutron && tunnel === "vxlan" && nodes.some(hasCalicoVxlan) ? [sharedVxlanPort] : []),
  ];
}

const foreignOpenvswitch = ({ name, evidence, mayBeRemoved }: NetworkPlugin, runsOvn: boolean): Finding => ({
  what:
    `Neutron cannot run beside ${name} (found: ${evidence}): both need the nodes' Open vSwitch, ` +
    "and sharing it can take the pod network down",
  remedy:
    "use a cluster with another network plugin, such as Cilium or Calico; or remove neutron, and the services that " +
    `need it, from genestack:services. If ${name} is no longer installed, delete what it left behind`,
  blocks: mayBeRemoved && runsOvn ? "nothing" : "every update",
});

const remoteProxies: Finding = {
  what:
    "Kube-OVN ignores internalTrafficPolicy: Local, so pods use the database and cache proxies of other nodes, " +
    "and cache traffic crosses nodes unencrypted",
  remedy: "start kube-ovn-controller with --enable-ovn-lb-prefer-local=true",
  blocks: "nothing",
};

const hasCalicoVxlan = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.["projectcalico.org/IPv4VXLANTunnelAddr"] !== undefined;

const sharedVxlanPort: Finding = {
  what: "genestack:neutron.tunnel is vxlan, and Calico's VXLAN uses the same UDP port 4789 by default",
  remedy: "set genestack:neutron.tunnel to geneve, or change Calico's vxlanPort",
  blocks: "nothing",
};

export const networkPlugin = defineCheck({
  id: "network-plugin",
  ensures: "The network plugin can run beside the cloud",
  needs: ["networkPlugin", "nodes", "claims"],
  run: checkNetworkPlugin,
});
