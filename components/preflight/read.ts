import { messageOf } from "../../lib/error";
import { type Kubectl, NoCluster } from "../../lib/kubectl";
import type { KubeObject } from "../chart";

export async function json(kubectl: Kubectl, ...args: string[]): Promise<unknown> {
  const answer = await kubectl(...args);
  try {
    return JSON.parse(answer);
  } catch {
    // A busy cluster has ended an answer early.
    throw new NoCluster("the cluster cannot be read", {
      why: `\`kubectl ${args.join(" ")}\` returned ${answer.length} characters that are not valid JSON`,
      remedy: "run the command again",
    });
  }
}

export const items = async (kubectl: Kubectl, ...what: string[]): Promise<KubeObject[]> =>
  ((await json(kubectl, "get", ...what, "--output=json")) as { items: KubeObject[] }).items;

/** Objects of a CRD's kind. Their API group may exist without it, as after an update that was interrupted. */
export async function customItems(kubectl: Kubectl, ...what: string[]): Promise<KubeObject[]> {
  try {
    return await items(kubectl, ...what);
  } catch (error) {
    // kubectl says the latter while its discovery cache still has the kind.
    if (/doesn't have a resource type|could not find the requested resource/.test(messageOf(error)))
      return [];
    throw error;
  }
}
