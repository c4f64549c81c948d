import type { KubeObject } from "../chart/object";

/** When Pulumi last changed the object. Autoscalers, operators and kubectl raise its generation too, but as other field managers. */
export function lastApplied({ metadata }: KubeObject): string | undefined {
  const entries: { manager: string; time: string }[] = metadata.managedFields ?? [];
  const own = entries.filter(({ manager }) => manager.startsWith("pulumi-kubernetes"));
  return own
    .map(({ time }) => time)
    .sort()
    .at(-1);
}
