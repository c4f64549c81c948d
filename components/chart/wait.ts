import type { CustomTimeouts } from "@pulumi/pulumi";
import { groupOf, isBuiltIn } from "./object";

interface Awaited {
  apiVersion: string;
  kind: string;
  [field: string]: any;
}

/** Annotation of Pulumi's Kubernetes provider: one condition, or a JSON list of conditions that must all hold. */
export const WAIT_FOR = "pulumi.com/waitFor";

/** Annotation of Pulumi's Kubernetes provider: a Job that never completed is made again by the next update. */
export const REPLACE_UNREADY = "pulumi.com/replaceUnready";

/**
 * Annotation of Pulumi's Kubernetes provider: what is deleted first, an object or its dependents. With the dependents first,
 * which is the default, Kubernetes changes the object while its operator cleans up, and this may fail for good:
 * mariadb-operator revokes a grant, cannot write that it has, and finds nothing to revoke from then on.
 */
export const DELETION = "pulumi.com/deletionPropagationPolicy";

/** Annotation of Pulumi's Kubernetes provider, which reads it only if the resource has no `customTimeouts`. */
export const TIMEOUT = "pulumi.com/timeoutSeconds";

/** When custom resources are ready, by `group/kind`. The provider waits for built-in kinds by itself. */
const CONDITIONS: Record<string, string[]> = {
  "apiextensions.k8s.io/CustomResourceDefinition": ["condition=Established"],
  "cert-manager.io/Certificate": ["condition=Ready"],
  "cert-manager.io/ClusterIssuer": ["condition=Ready"],
  "cert-manager.io/Issuer": ["condition=Ready"],
  "k8s.mariadb.com/Connection": ["condition=Ready"],
  "k8s.mariadb.com/Database": ["condition=Ready"],
  "k8s.mariadb.com/Grant": ["condition=Ready"],
  "k8s.mariadb.com/MariaDB": ["condition=Ready"],
  "k8s.mariadb.com/MaxScale": ["condition=Ready"],
  "k8s.mariadb.com/User": ["condition=Ready"],
  "monitoring.coreos.com/Alertmanager": ["condition=Available"],
  "monitoring.coreos.com/Prometheus": ["condition=Available"],
  "rabbitmq.com/Binding": ["condition=Ready"],
  "rabbitmq.com/Exchange": ["condition=Ready"],
  "rabbitmq.com/OperatorPolicy": ["condition=Ready"],
  "rabbitmq.com/Permission": ["condition=Ready"],
  "rabbitmq.com/Policy": ["condition=Ready"],
  "rabbitmq.com/Queue": ["condition=Ready"],
  // ClusterAvailable holds as soon as one broker answers; quorum queues want all of them.
  "rabbitmq.com/RabbitmqCluster": ["condition=ReconcileSuccess", "condition=AllReplicasReady"],
  "rabbitmq.com/User": ["condition=Ready"],
  "rabbitmq.com/Vhost": ["condition=Ready"],
};

/** Minutes, where ten (the provider's default) are too few: images are pulled, databases moved, clusters formed. */
const MINUTES: Record<string, number> = {
  "apps/DaemonSet": 15,
  "apps/Deployment": 15,
  "apps/StatefulSet": 20,
  "batch/Job": 30,
  "k8s.mariadb.com/MariaDB": 20,
  "rabbitmq.com/RabbitmqCluster": 15,
};

/** A DaemonSet rolls 10% of its nodes at a time, so ten batches on any number of nodes; each may pull an image first. */
const BATCH_MINUTES = 10 * 3;

const key = (object: Awaited) => `${groupOf(object)}/${object.kind}`;

/** The value of `pulumi.com/waitFor` for an object; undefined where the provider needs none. */
export function waitFor(object: Awaited): string | undefined {
  const conditions = [...(CONDITIONS[key(object)] ?? []), ...injectedBundles(object)];
  return conditions.length > 1 ? JSON.stringify(conditions) : conditions[0];
}

/** A webhook without a CA bundle gets one from its operator; until then the API server refuses what it guards. */
function injectedBundles(object: Awaited): string[] {
  if (!/^(Validating|Mutating)WebhookConfiguration$/.test(object.kind)) return [];
  const webhooks: any[] = Array.isArray(object.webhooks) ? object.webhooks : [];
  return webhooks.flatMap(({ clientConfig }, index) =>
    clientConfig?.service && !clientConfig.caBundle
      ? [`jsonpath={.webhooks[${index}].clientConfig.caBundle}`]
      : [],
  );
}

/** How long to wait for an object; undefined is the provider's default, ten minutes. */
export function timeouts(object: Awaited): CustomTimeouts | undefined {
  const minutes = MINUTES[key(object)];
  if (minutes === undefined) return undefined;
  const annotated = annotatedTimeout(object);
  if (annotated) return { create: annotated, update: annotated, delete: annotated };
  const ending = minutesToEnd(object);
  return {
    create: `${minutes}m`,
    update: `${minutes + ending + (object.kind === "DaemonSet" ? BATCH_MINUTES : 0)}m`,
    ...(ending > 0 ? { delete: `${minutes + ending}m` } : {}),
  };
}

/** The annotation's value as a duration, if it is a valid one. */
export function annotatedTimeout(object: Awaited): string | undefined {
  const seconds: unknown = object.metadata?.annotations?.[TIMEOUT];
  return typeof seconds === "string" && /^[1-9]\d{0,8}$/.test(seconds) ? `${seconds}s` : undefined;
}

/** What the pods before have to end their work, where the new ones wait for that. Those above have a minute. */
function minutesToEnd(object: Awaited): number {
  if (!/^(StatefulSet|DaemonSet)$/.test(object.kind)) return 0;
  const { terminationGracePeriodSeconds = 0 } = object.spec?.template?.spec ?? {};
  return Math.max(0, Math.floor(terminationGracePeriodSeconds / 60) - 1);
}

const KINDS_WITH_PODS = new Set([
  "APIService",
  "DaemonSet",
  "Deployment",
  "Ingress",
  "Job",
  "Pod",
  "ReplicaSet",
  "ReplicationController",
  "Service",
  "StatefulSet",
]);

/** Whether an object becomes ready only once pods run: its own, or those of an operator or of a Service's workload. */
export function needsPods(object: Awaited): boolean {
  if (object.kind === "CustomResourceDefinition") return false;
  return (isBuiltIn(object) && KINDS_WITH_PODS.has(object.kind)) || waitFor(object) !== undefined;
}
