import type { KubeObject } from "../../components/chart/object";
import { scaleDownDisabled } from "../../components/openstack/nova/scale-down-guard";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { isReady } from "../../lib/kube/objects";
import { didYouMean } from "../../lib/nearest";
import { gatewayPorts, isGateway } from "./gateways";
import { agentPods, lvmBackends, outdated } from "./kubernetes";
import { deselectedBy, planLabels } from "./labels";
import type { Host, OpenStack } from "./openstack";

/** Everything that a plan depends on. A command stores no progress: it continues from what it finds. */
export interface NodeState extends Host {
  name: string;
  /** False also if its Node was deleted. */
  isReady: boolean;
  /** The ports that it serves. Undefined unless it is a running gateway chassis. */
  gatewayPorts?: string[];
  outdatedPods: KubeObject[];
  lvmBackends: string[];
  isScaleDownDisabled: boolean;
  /** Undefined unless asked for, and if its Node was deleted. */
  labels?: LabelPlan;
}

interface LabelPlan extends ReturnType<typeof planLabels> {
  /** The site's own DaemonSets that need these labels too. */
  siteDaemonSets: string[];
}

/** @param readsLabels whether to plan the removal of its labels, which lists the DaemonSets of all namespaces */
export async function inspect(name: string, openstack: OpenStack, readsLabels: boolean): Promise<NodeState> {
  const [nodes, pods, host] = await Promise.all([list(kubectl, "nodes"), agentPods(name), openstack()]);
  const node = nodes.find(({ metadata }) => metadata.name === name);
  if (!node && !host.service && host.agents.length === 0) {
    const names = nodes.map(({ metadata }) => metadata.name);
    throw new UserError(`there is no node "${name}"${didYouMean(name, names)}`, {
      remedy: "see `kubectl get nodes`",
    });
  }
  const isRunning = node !== undefined && isReady(node);
  return {
    ...host,
    name,
    isReady: isRunning,
    gatewayPorts: isRunning && isGateway(pods) ? await gatewayPorts(name) : undefined,
    outdatedPods: isRunning ? (await outdated(pods)).map((daemonSet) => pods[daemonSet]!) : [],
    lvmBackends: await lvmBackends(name),
    isScaleDownDisabled: node?.metadata.annotations?.[scaleDownDisabled] === "true",
    labels: readsLabels && node ? await inspectLabels(node) : undefined,
  };
}

async function inspectLabels(node: KubeObject): Promise<LabelPlan> {
  const [workloads, foreign] = await Promise.all([
    list(kubectl, "daemonsets,deployments,statefulsets"),
    list(kubectl, "daemonsets", "--all-namespaces", "--selector=app.kubernetes.io/part-of!=genestack"),
  ]);
  const plan = planLabels(workloads, node.metadata.labels ?? {});
  return { ...plan, siteDaemonSets: deselectedBy(plan.keys, node, foreign) };
}
