import { messageOf } from "../../lib/error";
import type { Kubectl } from "../../lib/kube/client";
import { componentOf, firstNames, type KubeObject, referenceTo, serviceOf } from "../../lib/kube/objects";
import { canRunOn } from "../../lib/kube/scheduling";
import { type Check, defineCheck, type Finding, warning } from "../live/check";
import { ABANDON } from "./backend-facts";
import { queryIn } from "./query";

export interface Update {
  nodes: KubeObject[];
  running: KubeObject[];
  rendered: KubeObject[];
  kubectl: Kubectl;
}

export const isAbandoned = ({ metadata }: KubeObject): boolean => metadata.annotations?.[ABANDON] === "true";

/** The number of resources under these names, or why it is unknown. */
type Usage = (...names: string[]) => number | string;

/** @param sql returns a name and a count in each row */
export async function usageIn({ running, kubectl }: Update, workload: string, sql: string): Promise<Usage> {
  const owner = running.find(({ metadata }) => metadata.name === workload);
  // The service is not installed, or its first update has not got that far.
  if (!owner) return () => 0;
  const container = componentOf(owner)!;
  try {
    const rows = await queryIn(kubectl, referenceTo(owner), container, sql);
    const counts = new Map(rows.map(([name, count]) => [name, Number(count)]));
    return (...names) => names.reduce((sum, name) => sum + (counts.get(name) ?? 0), 0);
  } catch (error) {
    return () => `${workload} cannot count them: ${messageOf(error).split("\n")[0]}`;
  }
}

export const refusal = (what: string, nodes: KubeObject[], remedy: string): Finding => ({
  what: `${what}: ${firstNames(nodes)}`,
  remedy: `${remedy}. To exempt a node, until you remove the annotation: kubectl annotate node NODE ${ABANDON}=true`,
  blocks: "every update",
});

export type Filter = (workload: KubeObject) => boolean;

export function selected(nodes: KubeObject[], objects: KubeObject[], filter: Filter): KubeObject[] {
  const pods = objects.filter(filter).map(({ spec }) => spec.template.spec);
  return nodes.filter((node) => pods.some((pod) => canRunOn(pod, node)));
}

/** Kubernetes deletes a DaemonSet's pods from such nodes all at once, whatever its update strategy, and reports it as rolled out. */
export function deselected({ nodes, running, rendered }: Update, filter: Filter): KubeObject[] {
  const remaining = new Set(selected(nodes, rendered, filter));
  return selected(nodes, running, filter).filter((node) => !remaining.has(node) && !isAbandoned(node));
}

/** A check of what an update does to the nodes on which instances, routers or volumes depend. */
export const defineNodeCheck = (
  id: string,
  ensures: string,
  judge: (update: Update) => Promise<Finding[]>,
): Check =>
  defineCheck({
    id,
    ensures,
    guardsData: true,
    needs: ["nodes", "daemonSets", "workloads", "rendered", "isTransformed", "kubectl"],
    async run({ nodes, daemonSets, workloads, rendered, isTransformed, kubectl }) {
      // A service that is removed as a whole is meant to leave its nodes.
      const services = new Set(rendered.map(serviceOf));
      const running = [...daemonSets, ...workloads].filter((workload) => services.has(serviceOf(workload)));
      const findings = await judge({ nodes, running, rendered, kubectl });
      if (!isTransformed) return findings;
      // They run after this check, and may add the missing selectors or tolerations.
      return findings.map(({ what, remedy }) =>
        warning(`unless the program's transformations place these pods, ${what}`, remedy),
      );
    },
  });
