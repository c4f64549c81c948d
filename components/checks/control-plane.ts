import { firstNames, type KubeObject } from "../../lib/kube/objects";
import {
  hasAffinity,
  hasLabels,
  labelTexts,
  lastingTaints,
  type Taint,
  taintText,
  temporaryObstacle,
} from "../../lib/kube/scheduling";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { bytesOf } from "../infrastructure/resources";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

/** Why a node cannot run the control plane. */
interface Obstacle {
  reason: string;
  remedy: string;
  isTemporary?: boolean;
}

/** MariaDB and RabbitMQ need a node per replica, and the scheduler must accept these nodes. */
export function checkControlPlane(
  { nodes, servers }: Pick<Facts, "nodes" | "servers">,
  chosen: Spec,
): Finding[] {
  const { settings, footprint } = chosen;
  const needed = Math.max(
    settings.database.replicas ?? footprint.database.replicas,
    settings.queue.replicas ?? footprint.queue.replicas,
  );
  const obstacles = new Map(nodes.map((node) => [node, obstacleOf(node, chosen)]));
  const usable = nodes.filter((node) => !obstacles.get(node));
  const eligible = eligibleNodes(nodes, chosen);
  const findings: Finding[] = [];
  if (nodes.length < needed) findings.push(tooFewNodes(nodes.length, needed));
  if (usable.length < Math.min(needed, nodes.length))
    findings.push({
      what:
        `control-plane pods can be scheduled on ${usable.length} of ${nodes.length} nodes, and need ${needed}: ` +
        reasonsOf(obstacles),
      remedy: [...new Set([...obstacles.values()].flatMap((one) => one?.remedy ?? []))].join("; "),
      blocks: severity(eligible.length, Math.min(needed, nodes.length), settings),
    });
  return [...findings, ...excessReplicas(servers, eligible.length, chosen)];
}

const eligibleNodes = (nodes: KubeObject[], spec: Spec): KubeObject[] =>
  nodes.filter((node) => {
    const obstacle = obstacleOf(node, spec);
    return !obstacle || obstacle.isTemporary;
  });

/** The new pods would stay Pending, and RabbitMQ cannot be scaled down again. */
function excessReplicas(servers: KubeObject[], eligible: number, { settings, footprint }: Spec): Finding[] {
  const running: number | undefined = servers.find(({ kind }) => kind === "RabbitmqCluster")?.spec.replicas;
  const wanted = settings.queue.replicas ?? footprint.queue.replicas;
  if (running === undefined || wanted <= Math.max(running, eligible)) return [];
  return [
    {
      what: `RabbitMQ cannot grow from ${running} to ${wanted} replicas: each needs its own node, and only ${eligible} can run them`,
      remedy: `add control plane nodes first, or set genestack:queue.replicas to ${running}`,
      blocks: /tolerations|affinity/.test(JSON.stringify(settings.queue.patches ?? []))
        ? "nothing"
        : "every update",
    },
  ];
}

const tooFewNodes = (count: number, needed: number): Finding => ({
  what: `there ${count === 1 ? "is 1 node" : `are ${count} nodes`}, but the ${needed} replicas of MariaDB and RabbitMQ must run on different nodes`,
  remedy: "add nodes; or, for trials, set genestack:footprint to aio",
  blocks: "a first update",
});

function obstacleOf(node: KubeObject, { settings, footprint }: Spec): Obstacle | undefined {
  const { labels = {}, tolerations } = settings.nodes.controlPlane;
  if (!hasLabels(node, labels))
    return {
      reason: `without the label ${labelTexts(labels).join(" and ")}`,
      remedy: `kubectl label node NODE ${labelTexts(labels).join(" ")}`,
    };
  const taints = lastingTaints(node, tolerations);
  if (taints.length > 0)
    return {
      reason: `tainted ${taints.map(taintText).join(" and ")}`,
      remedy: tolerateRemedy("controlPlane", taints),
    };
  const memory = settings.database.memory ?? footprint.database.memory;
  const allocatable: string | undefined = node.status?.allocatable?.memory;
  if (allocatable !== undefined && bytesOf(allocatable) < bytesOf(memory))
    return {
      reason: `too small for MariaDB's ${memory} of memory`,
      remedy: "use larger nodes, or lower genestack:database.memory",
    };
  const reason = temporaryObstacle(node, tolerations);
  if (reason === undefined) return undefined;
  const remedy = reason === "cordoned" ? "kubectl uncordon NODE" : "see `kubectl describe node NODE`";
  return { reason, remedy, isTemporary: true };
}

function reasonsOf(obstacles: Map<KubeObject, Obstacle | undefined>): string {
  const reasons = new Set([...obstacles.values()].flatMap((one) => one?.reason ?? []));
  const nodesWith = (reason: string): KubeObject[] =>
    [...obstacles.keys()].filter((node) => obstacles.get(node)?.reason === reason);
  return [...reasons].map((reason) => `${reason} (${firstNames(nodesWith(reason))})`).join("; ");
}

/**
 * A running cloud can be updated while a node is under maintenance, but not into a placement that its database cannot
 * restart in. Tolerations that come from patches are not evaluated, so those stacks are only warned.
 */
function severity(eligible: number, needed: number, { nodes, database }: Settings): Finding["blocks"] {
  if (JSON.stringify(database.patches ?? []).includes("tolerations")) return "nothing";
  const least = nodes.controlPlane.labels ? needed : 1;
  return eligible < least ? "every update" : "a first update";
}

/** A pod whose node-local volume is on another node would stay Pending after its next restart. */
function strandedVolumes({ volumes, nodes }: Pick<Facts, "volumes" | "nodes">, spec: Spec): Finding[] {
  const eligible = eligibleNodes(nodes, spec);
  if (eligible.length === 0) return [];
  const stranded = volumes.filter(
    (volume) =>
      volume.status?.phase === "Bound" &&
      /^openstack(-monitoring)?$/.test(volume.spec.claimRef?.namespace ?? "") &&
      nodes.some((node) => canMount(node, volume)) &&
      !eligible.some((node) => canMount(node, volume)),
  );
  if (stranded.length === 0) return [];
  const claims = stranded.map(({ spec }) => spec.claimRef.name as string).join(", ");
  const holders = nodes.filter((node) => stranded.some((volume) => canMount(node, volume)));
  return [
    {
      what: `the volumes ${claims} are bound to nodes that genestack:nodes.controlPlane excludes (${firstNames(holders)})`,
      remedy:
        "give these nodes the control-plane labels and tolerate their taints, or move the volumes first",
      blocks: "every update",
    },
  ];
}

const canMount = (node: KubeObject, { spec }: KubeObject): boolean =>
  hasAffinity(node, spec.nodeAffinity?.required);

export const controlPlane = defineCheck({
  id: "control-plane",
  ensures: "Enough nodes can run MariaDB and RabbitMQ",
  needs: ["nodes", "servers"],
  run: checkControlPlane,
});

export const volumeNodes = defineCheck({
  id: "volume-nodes",
  ensures: "The control plane keeps the nodes that have its volumes",
  applies: ({ settings }: Spec) => settings.nodes.controlPlane.labels !== undefined,
  needs: ["volumes", "nodes"],
  run: strandedVolumes,
});

/** The remedy for taints: tolerations to paste under a role of genestack:nodes. */
export function tolerateRemedy(role: string, taints: Taint[]): string {
  const entries = taints.map(({ key, value, effect }) =>
    JSON.stringify(value ? { key, value, effect } : { key, operator: "Exists", effect }),
  );
  return `add ${[...new Set(entries)].join(", ")} to genestack:nodes.${role}.tolerations, or remove the taint`;
}
