import { eventually, kubectlJson, namespace } from "../cloud";
import { nodes, podsAreReadyOn, powerCut } from "./cluster";
import type { Drill } from "./drill";

/**
 * A power cut that lasts until the node's Deployments run on the other nodes. A shorter one races with their eviction. If
 * both coincide, pods start on all three nodes at once, and starve the clients' requests on the cores that they share.
 */
export function longPowerCut(name: string): Pick<Drill, "act" | "mend"> {
  const { act: stop, mend } = powerCut(name);
  const others = nodes.filter((other) => other !== name);
  const act = async () => {
    await stop();
    await eventually("the pods of its Deployments are evicted", 120, () => deploymentsAreEvicted(name));
    await eventually("their replacements are ready", 600, () => podsAreReadyOn(others));
  };
  return { act, mend };
}

async function deploymentsAreEvicted(node: string): Promise<boolean> {
  const { items } = await kubectlJson<{ items: any[] }>(
    "get",
    "pods",
    `--namespace=${namespace}`,
    `--field-selector=spec.nodeName=${node},status.phase=Running`,
    // Only the pods of Deployments have this label.
    "--selector=pod-template-hash",
  );
  return items.every(({ metadata }) => metadata.deletionTimestamp);
}
