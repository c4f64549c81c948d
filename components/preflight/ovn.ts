import type { Kubectl } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import type { Finding } from "./finding";

/** A pod of one of OVN's databases. */
export interface OvnReplica {
  name: string;
  /** Empty while it is not scheduled. */
  node: string;
  isReady: boolean;
}

const databases = ["ovn-nb", "ovn-sb"];

export async function readOvnReplicas(kubectl: Kubectl): Promise<OvnReplica[]> {
  const lines = await kubectl(
    "get",
    "pods",
    "--namespace=openstack",
    "--selector=app.kubernetes.io/name=ovn,app.kubernetes.io/component in (nb,sb)",
    '--output=jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}',
  );
  return [...lines.matchAll(/^(\S+) (\S*) (\S*)$/gm)].map(([, name, node, ready]) => ({
    name: name!,
    node: node!,
    isReady: ready === "True",
  }));
}

/**
 * A single replica keeps the data of the first one, and Kubernetes deletes the other volumes. Without any ready replica the
 * cluster has no quorum, and this may be the only way to recover it.
 */
export function checkOvnScaleDown(replicas: OvnReplica[], { settings, footprint }: Spec): Finding[] {
  const { servers = footprint.ovn.servers } = settings.neutron.ovn;
  if (servers > 1 || !settings.services.includes("neutron")) return [];
  const ready = replicas.filter(({ isReady }) => isReady).map(({ name }) => name);
  return databases
    .filter((name) => !ready.includes(`${name}-0`) && ready.some((pod) => pod.startsWith(name)))
    .map((name) => ({
      what: `scaling ${name} down to one replica would keep only the data of ${name}-0, which is not ready`,
      remedy: "wait until that pod has rejoined its cluster, or revert genestack:neutron.ovn.servers",
      blocks: "every update",
    }));
}

/** While a node is drained or lost, the scheduler may put two replicas on one node. Nothing moves them back. */
export function checkOvnSpread(replicas: OvnReplica[], nodeCount: number): Finding[] {
  if (nodeCount === 1) return [];
  return databases.flatMap((database) => {
    const members = replicas.filter(({ name }) => name.startsWith(database));
    const nodes = new Set(members.map(({ node }) => node).filter(Boolean));
    return [...nodes].flatMap((node): Finding[] => {
      const names = members.filter((member) => member.node === node).map(({ name }) => name);
      if (names.length < 2 || names.length < members.length / 2) return [];
      return [
        {
          what: `${names.join(" and ")} run on the same node, so ${database} loses its quorum if ${node} fails`,
          remedy:
            `once another node is free and all replicas are ready, delete the pod ${names.at(-1)}, ` +
            "together with its PersistentVolumeClaim if the volume is local",
          blocks: "nothing",
          warnsAlways: true,
        },
      ];
    });
  });
}
