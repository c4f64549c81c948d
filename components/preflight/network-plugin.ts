import type { Spec } from "../../settings/footprints";
import type { KubeObject } from "../chart";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

/** A network plugin that runs Open vSwitch on the nodes. */
export interface NetworkPlugin {
  name: string;
  /** What gave it away, such as `DaemonSet kube-system/ovs-ovn`. */
  evidence: string;
  /** Whether only its CRDs were found, which outlive an uninstallation. */
  mayBeRemoved: boolean;
  /** Whether it sends traffic to other nodes in spite of `internalTrafficPolicy: Local`. */
  ignoresLocalTraffic: boolean;
}

const plugins = [
  {
    name: "Kube-OVN",
    api: "kubeovn.io",
    daemonSet: /^(ovs-ovn|kube-ovn-cni)/,
    annotation: "ovn.kubernetes.io/",
  },
  { name: "OVN-Kubernetes", api: "k8s.ovn.org", daemonSet: /^ovnkube-node/, annotation: "k8s.ovn.org/" },
  { name: "Antrea", api: "crd.antrea.io", daemonSet: /^antrea-agent$/, annotation: "node.antrea.io/" },
];

interface Observed extends Pick<Cluster, "apis" | "nodes"> {
  daemonSets: KubeObject[];
  kubeOvnControllers: KubeObject[];
}

export function networkPluginOf(observed: Observed): NetworkPlugin | undefined {
  const { apis, nodes, daemonSets, kubeOvnControllers } = observed;
  for (const { name, api, daemonSet, annotation } of plugins) {
    const agent = daemonSets.find(({ metadata }) => daemonSet.test(metadata.name));
    const node = nodes.find(({ metadata }) =>
      Object.keys(metadata.annotations ?? {}).some((key) => key.startsWith(annotation)),
    );
    if (!agent && !node && !apis.includes(api)) continue;
    const traces = node ? `annotations ${annotation}* on node ${node.metadata.name}` : `API group ${api}`;
    return {
      name,
      evidence: agent ? titleOf(agent) : traces,
      mayBeRemoved: !agent,
      ignoresLocalTraffic: kubeOvnControllers.some(balancesAcrossNodes),
    };
  }
  const other = daemonSets.find(mountsOpenvswitch);
  return (
    other && {
      name: "another product",
      evidence: titleOf(other),
      mayBeRemoved: true,
      ignoresLocalTraffic: false,
    }
  );
}

const titleOf = ({ metadata }: KubeObject): string => `DaemonSet ${metadata.namespace}/${metadata.name}`;

function mountsOpenvswitch({ metadata, spec }: KubeObject): boolean {
  const volumes: { hostPath?: { path: string } }[] = spec.template.spec.volumes ?? [];
  return (
    metadata.labels?.["app.kubernetes.io/part-of"] !== "genestack" &&
    volumes.some(({ hostPath }) => /^(\/var)?\/run\/openvswitch\/?$/.test(hostPath?.path ?? ""))
  );
}

/** The flags are those of pkg/controller/config.go in Kube-OVN 1.15. Without its load balancer, kube-proxy does the work. */
const balancesAcrossNodes = ({ spec }: KubeObject): boolean =>
  !/--enable-lb=false|--enable-ovn-lb-prefer-local(=true)?"/.test(
    JSON.stringify(spec.template.spec.containers),
  );

export function checkNetworkPlugin(
  { networkPlugin, nodes, claims }: Pick<Cluster, "networkPlugin" | "nodes" | "claims">,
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
