import { messageOf } from "../../lib/error";
import type { Kubectl } from "../../lib/kubectl";
import type { KubeObject } from "../chart";
import { ABANDON } from "./backends";
import type { Finding } from "./finding";
import { queryIn } from "./query";
import { nodeNames } from "./scheduling";

export interface Update {
  nodes: KubeObject[];
  running: KubeObject[];
  rendered: KubeObject[];
  kubectl: Kubectl;
}

export const isAbandoned = ({ metadata }: KubeObject): boolean => metadata.annotations?.[ABANDON] === "true";

export const countInstances = "SELECT host, COUNT(*) FROM instances WHERE deleted = 0 GROUP BY 1";

/** The number of resources under these names, or why it is unknown. */
type Usage = (...names: string[]) => number | string;

/** @param sql returns a name and a count in each row */
export async function usageIn({ running, kubectl }: Update, workload: string, sql: string): Promise<Usage> {
  const owner = running.find(({ metadata }) => metadata.name === workload);
  // The service is not installed, or its first update has not got that far.
  if (!owner) return () => 0;
  const container = owner.metadata.labels!["app.kubernetes.io/component"]!;
  try {
    const rows = await queryIn(kubectl, `${owner.kind.toLowerCase()}/${workload}`, container, sql);
    const counts = new Map(rows.map(([name, count]) => [name, Number(count)]));
    return (...names) => names.reduce((sum, name) => sum + (counts.get(name) ?? 0), 0);
  } catch (error) {
    return () => `${workload} cannot count them: ${messageOf(error).split("\n")[0]}`;
  }
}

export const refusal = (what: string, nodes: KubeObject[], remedy: string): Finding => ({
  what: `${what}: ${nodeNames(nodes)}`,
  remedy: `${remedy}. To exempt a node, until you remove the annotation: kubectl annotate node NODE ${ABANDON}=true`,
  blocks: "every update",
});
