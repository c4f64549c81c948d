import type { JsonObject } from "./json";
import { type KubeObject, podSpec } from "./object";
import { changed, pathOfPods } from "./pod-fields";

/**
 * Keeps the last of a container's variables with the same name. A JSON patch may append one that a later version of the chart
 * sets too, and server-side apply refuses duplicates.
 */
export function withUniqueVariables(object: KubeObject): KubeObject {
  if (!podSpec(object)) return object;
  return changed(object as JsonObject, pathOfPods(object)!, (pod) => {
    const lists = ["initContainers", "containers"].filter((list) => Array.isArray(pod[list]));
    const entries = lists.map((list) => [list, (pod[list] as JsonObject[]).map(withUniqueEnv)]);
    return { ...pod, ...Object.fromEntries(entries) };
  }) as KubeObject;
}

function withUniqueEnv(container: JsonObject): JsonObject {
  if (!Array.isArray(container?.env)) return container;
  const byName = new Map<unknown, JsonObject>();
  for (const variable of container.env as JsonObject[]) {
    // $(NAME) finds only earlier variables. So a value with such a reference keeps its place, and others take the first one's.
    if (typeof variable?.value === "string" && variable.value.includes("$(")) byName.delete(variable.name);
    byName.set(variable?.name, variable);
  }
  return { ...container, env: [...byName.values()] };
}
