import type { JsonObject, KubeObject } from "./index";
import { groupOf, podSpec } from "./object";

export const mariadbGroup = "k8s.mariadb.com";

/** Custom resources from which an operator creates pods, by `group/kind`. Their spec has fields of a pod spec. */
const makePods = new Set([
  ...["Backup", "ExternalMariaDB", "MariaDB", "MaxScale", "PhysicalBackup", "Restore", "SqlJob"].map(
    (kind) => `${mariadbGroup}/${kind}`,
  ),
  "monitoring.coreos.com/Alertmanager",
  "monitoring.coreos.com/Prometheus",
  "rabbitmq.com/RabbitmqCluster",
]);

/** Where an object has the fields of its pods' spec; undefined where it creates no pods. */
export function pathOfPods(object: KubeObject): string[] | undefined {
  if (makePods.has(`${groupOf(object)}/${object.kind}`)) return ["spec"];
  if (podSpec(object) === undefined) return undefined;
  if (object.kind === "Pod") return ["spec"];
  const template = ["spec", "template", "spec"];
  return object.kind === "CronJob" ? ["spec", "jobTemplate", ...template] : template;
}

/** A copy with one part changed; the other parts may hold Outputs, and are shared. */
export function changed(
  value: JsonObject,
  [key, ...path]: string[],
  change: (part: JsonObject) => JsonObject,
): JsonObject {
  const part = value[key!] as JsonObject;
  return { ...value, [key!]: path.length > 0 ? changed(part, path, change) : change(part) };
}

/** A copy with each container and init container changed. Objects without a pod template are returned as they are. */
export function mapContainers(object: KubeObject, change: (container: JsonObject) => JsonObject): KubeObject {
  if (!podSpec(object)) return object;
  return changed(object as JsonObject, pathOfPods(object)!, (pod) => {
    const lists = ["initContainers", "containers"].filter((list) => Array.isArray(pod[list]));
    const entries = lists.map((list) => [list, (pod[list] as JsonObject[]).map(change)]);
    return { ...pod, ...Object.fromEntries(entries) };
  }) as KubeObject;
}
