import {
  differencesIn,
  type FieldDifference,
  type FieldManager,
  managersOf,
} from "../../lib/kube/managed-fields";
import type { KubeObject } from "../../lib/kube/objects";

/** Kinds without data whose `spec` only the stack should set. Recovery procedures patch the others, such as MariaDB. */
export const watchedKinds = [
  "CronJob",
  "DaemonSet",
  "Deployment",
  "HorizontalPodAutoscaler",
  "HTTPRoute",
  "NetworkPolicy",
  "PodDisruptionBudget",
  "Service",
  "StatefulSet",
];

/** The clients that people use. What a site's controllers add must stay. */
export const isManual = ({ manager }: FieldManager): boolean => /^(kubectl|k9s)/.test(manager);

/**
 * The fields of an object's `spec` that were set by hand, to another value than in `declared`.
 *
 * @param declared without it, all such fields count, except for the replicas
 */
export function manualChanges(live: KubeObject, declared?: Partial<KubeObject>): FieldDifference[] {
  if (!watchedKinds.includes(live.kind)) return [];
  const changes = managersOf(live)
    .filter(isManual)
    .flatMap(({ fieldsV1 }) => differencesIn({ "f:spec": fieldsV1?.["f:spec"] ?? {} }, live, declared))
    .filter(matters);
  // Scaling to 0 leaves the field without a manager, and turns the autoscaler off.
  const isStopped = live.spec.replicas === 0 && declared !== undefined;
  const stop = isStopped ? differencesIn({ "f:spec": { "f:replicas": {} } }, live, declared) : [];
  return [...changes, ...stop];
}

function matters({ path, value, otherValue }: FieldDifference): boolean {
  // `kubectl rollout restart` annotates the pod template.
  if (path === "spec" || path.includes(".metadata")) return false;
  if (otherValue !== undefined) return true;
  // These are the autoscaler's, or back at their default.
  return path !== "spec.replicas" && value !== false;
}
