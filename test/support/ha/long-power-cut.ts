import { eventually, kubectlJson, namespace } from "../cloud";
import { nodes, podsAreReadyOn, powerCut } from "./cluster";
import type { Drill } from "./drill";

const untilEvicted = (name: string) =>
  eventually("the pods of its Deployments are evicted", 120, () => deploymentsAreEvicted(name));

/** A power cut that lasts until the node's Deployments run on the other nodes. */
export function longPowerCut(name: string): Pick<Drill, "act" | "mend"> {
  const { act: stop, mend } = powerCut(name);
  const others = nodes.filter((other) => other !== name);
  const act = async () => {
    await stop();
    await untilEvicted(name);
    await eventually("their replacements are ready", 600, () => podsAreReadyOn(others));
  };
  return { act, mend };
}

/** A power cut that ends during the eviction, so that pods start on all three nodes at once. */
export function powerCutUntilEviction(name: string): Pick<Drill, "act" | "mend"> {
  const { act: stop, mend } = powerCut(name);
  const act = async () => {
    await stop();
    await untilEvicted(name).finally(mend);
  };
  return { act };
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
