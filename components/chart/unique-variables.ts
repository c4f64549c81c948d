import type { JsonObject } from "./json";
import type { KubeObject } from "./object";
import { mapContainers } from "./pod-fields";

/**
 * Keeps the last of a container's variables with the same name. A JSON patch may append one that a later version of the chart
 * sets too, and server-side apply refuses duplicates.
 */
export const withUniqueVariables = (object: KubeObject): KubeObject => mapContainers(object, withUniqueEnv);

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
