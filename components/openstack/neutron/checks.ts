import { type Check, defineCheck, type Finding } from "../../live/check";
import type { OvnReplica } from "../../live/cloud";
import {
  defineNodeCheck,
  deselected,
  type Filter,
  refusal,
  selected,
  type Update,
  usageIn,
} from "../../service/node-usage";
import { isGatewayPod } from "../ovn/access";
import type { NeutronSpec } from "./settings";

const databases = ["ovn-nb", "ovn-sb"];

/**
 * A single replica keeps the data of the first one, and Kubernetes deletes the other volumes. Without any ready replica the
 * cluster has no quorum, and this may be the only way to recover it.
 */
function checkOvnScaleDown(replicas: OvnReplica[], { settings, footprint }: NeutronSpec): Finding[] {
  const { servers = footprint.ovn.servers } = settings.neutron.ovn;
  if (servers > 1) return [];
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
function checkOvnSpread(replicas: OvnReplica[], nodeCount: number): Finding[] {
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

/** Neutron reschedules routers as long as one gateway chassis is left. */
async function strandedRouters(update: Update): Promise<Finding[]> {
  const isGateway: Filter = ({ kind, spec }) => kind === "DaemonSet" && isGatewayPod(spec.template.spec);
  const lost = deselected(update, isGateway);
  if (lost.length === 0 || selected(update.nodes, update.rendered, isGateway).length > 0) return [];
  const sql = "SELECT 'routers', COUNT(*) FROM routers WHERE gw_port_id IS NOT NULL";
  const count = (await usageIn(update, "neutron-api", sql))("routers");
  if (!count) return [];
  return [
    refusal(
      `the update removes all gateway nodes of the routers with an external gateway (${count})`,
      lost,
      "label a node for genestack:neutron.gateways and genestack:nodes.network first, or correct these settings",
    ),
  ];
}

export const checks: Check<NeutronSpec>[] = [
  defineCheck({
    id: "ovn-scale-down",
    ensures: "OVN is scaled down only to a replica that has the data",
    guardsData: true,
    needs: ["ovnReplicas"],
    run: ({ ovnReplicas }, spec: NeutronSpec) => checkOvnScaleDown(ovnReplicas, spec),
  }),
  defineCheck({
    id: "ovn-spread",
    ensures: "The loss of one node leaves OVN its quorum",
    needs: ["ovnReplicas", "nodes"],
    run: ({ ovnReplicas, nodes }) => checkOvnSpread(ovnReplicas, nodes.length),
  }),
  defineNodeCheck("stranded-routers", "Routers keep a gateway node", strandedRouters),
];
