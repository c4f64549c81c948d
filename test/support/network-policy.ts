import { BlockList, isIPv6 } from "node:net";
import type { KubeObject } from "../../components/chart";
import { selects } from "./golden";

/* What NetworkPolicies allow, as https://kubernetes.io/docs/concepts/services-networking/network-policies/ says it. */

export interface Pod {
  namespace: string;
  labels: Record<string, string>;
  /** Ports with a name. */
  ports?: Record<string, number>;
  /** No selector or ipBlock matches such a pod on every network plugin, and no policy isolates it. */
  hostNetwork?: boolean;
  /** Default: a node of its own. */
  node?: string;
}

/** A pod, or a host outside the cluster: at an address, or anywhere on the Internet. */
export type Peer = Pod | { address: string } | "outside";

const isPod = (peer: Peer): peer is Pod => typeof peer === "object" && "labels" in peer;

export interface Connection {
  from: Peer;
  to: Peer;
  port: number;
  /** Default: TCP. */
  protocol?: string;
}

/** Whether a connection may be made: both the policies of the one end and those of the other must allow it. */
export function allows(policies: KubeObject[], connection: Connection): boolean {
  const { from, to } = connection;
  policies.forEach(refuseNamedPorts);
  // A node may always connect to its own pods.
  if (isPod(from) && isPod(to) && from.hostNetwork && from.node !== undefined && from.node === to.node)
    return true;
  return (
    allowsOne(policies, "Egress", from, to, connection) &&
    allowsOne(policies, "Ingress", to, from, connection)
  );
}

/** Kube-OVN resolves a port name to one number per namespace. */
function refuseNamedPorts({ metadata, spec }: KubeObject): void {
  for (const { ports = [] } of [...(spec.ingress ?? []), ...(spec.egress ?? [])])
    for (const { port } of ports)
      if (typeof port === "string")
        throw new Error(`NetworkPolicy ${metadata.name} has the named port ${port}`);
}

function allowsOne(
  policies: KubeObject[],
  direction: "Ingress" | "Egress",
  subject: Peer,
  peer: Peer,
  connection: Connection,
): boolean {
  if (!isPod(subject) || subject.hostNetwork) return true;
  const concerned = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === subject.namespace &&
      selects(spec.podSelector, subject.labels) &&
      directionsOf(spec).includes(direction),
  );
  // A pod that no policy selects is open.
  if (concerned.length === 0) return true;
  return concerned.some(({ metadata, spec }) =>
    (direction === "Egress" ? (spec.egress ?? []) : (spec.ingress ?? [])).some(
      (rule: any) =>
        matchesPort(rule.ports, connection) &&
        matchesPeer(direction === "Egress" ? rule.to : rule.from, peer, metadata.namespace!),
    ),
  );
}

function directionsOf({ policyTypes, egress }: any): string[] {
  return policyTypes ?? ["Ingress", ...(egress ? ["Egress"] : [])];
}

/** No ports are all ports. */
function matchesPort(ports: any[] = [], { port, protocol = "TCP" }: Connection): boolean {
  if (ports.length === 0) return true;
  return ports.some((allowed) => {
    if ((allowed.protocol ?? "TCP") !== protocol) return false;
    const { port: first, endPort: last = first } = allowed;
    return first === undefined || (first <= port && port <= last);
  });
}

/** No peers are all peers, in and outside the cluster. */
function matchesPeer(peers: any[] = [], peer: Peer, namespace: string): boolean {
  if (peers.length === 0) return true;
  return peers.some(({ ipBlock, namespaceSelector, podSelector = {} }) => {
    if (ipBlock) return matchesBlock(ipBlock, peer);
    if (!isPod(peer) || peer.hostNetwork) return false;
    const there = namespaceSelector
      ? selects(namespaceSelector, { "kubernetes.io/metadata.name": peer.namespace })
      : peer.namespace === namespace;
    return there && selects(podSelector, peer.labels);
  });
}

const addresses = { internet: "203.0.113.10", pods: ["10.244.0.10", "fd00:10:244::a"] };

function matchesBlock({ cidr, except = [] }: { cidr: string; except?: string[] }, peer: Peer): boolean {
  const covers = (address: string) =>
    contains(cidr, address) && !except.some((range) => contains(range, address));
  if (!isPod(peer)) return covers(peer === "outside" ? addresses.internet : peer.address);
  // Calico applies such a block to pods, and Cilium does not.
  if (addresses.pods.some(covers)) throw new Error("cannot evaluate ipBlock with addresses of pods");
  return false;
}

function contains(range: string, address: string): boolean {
  const [network, length] = range.split("/") as [string, string];
  if (isIPv6(network) !== isIPv6(address)) return false;
  const family = isIPv6(address) ? "ipv6" : "ipv4";
  const list = new BlockList();
  list.addSubnet(network, Number(length), family);
  return list.check(address, family);
}
