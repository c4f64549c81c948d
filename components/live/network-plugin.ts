import { type Kubectl, list } from "../../lib/kube/client";
import type { KubeObject } from "../../lib/kube/objects";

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

interface Observed {
  apis: string[];
  nodes: KubeObject[];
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

export const readKubeOvnControllers = (kubectl: Kubectl): Promise<KubeObject[]> =>
  list(kubectl, "deployments", "--all-namespaces", "--field-selector=metadata.name=kube-ovn-controller");
