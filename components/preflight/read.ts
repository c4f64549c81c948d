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
