import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { connect, list } from "../../lib/kube/client";
import { KubeError } from "../../lib/kube/error";
import { conditionOf } from "../../lib/kube/objects";
import { failUpdate } from "./fail-update";
import { type KubeObject, WORKLOADS } from "./object";
import { isServerType, statefulSetOf } from "./servers";
import { timeouts, WAIT_FOR, waitFor } from "./wait";

const awaitedTypes = ["kubernetes:apps/v1:Deployment", "kubernetes:apps/v1:StatefulSet"];

/** MariaDB's status names no generation, so its operator gets this long to start a rollout. */
const operatorSeconds = 30;

/**
 * Makes Pulumi wait for rollouts. Right after a change, its provider can accept the status of the previous generation, whose pods
 * are all ready: for Deployments and custom resources still in 4.32, for StatefulSets before 4.26. Contract migrations would then
 * run under old pods, and any migration while MariaDB restarts. Once per program, on the component that all objects are children of.
 *
 * @param flags select kubectl's cluster. Default: the current context of KUBECONFIG.
 * @param existing the cluster's workloads and servers before the update, whose unfinished rollouts are awaited too
 */
export function awaitRollouts(
  flags: () => Promise<string[]> = async () => [],
  existing: () => Promise<KubeObject[]> = async () => [],
): pulumi.ResourceTransformation {
  const updated = new Map<string, KubeObject>();
  // Hooks do not receive their resource's options.
  const updateTimeouts = new Map<string, string | undefined>();
  const wait = async (workload: KubeObject): Promise<void> => {
    const timeout = updateTimeouts.get(keyOf(workload)) ?? timeouts(workload)!.update!;
    await awaitRollout(workload, timeout, await flags());
  };
  const waitIfRolling = async (urn: string, key: string): Promise<void> => {
    const all = await existing();
    const unfinished = all.find((one) => keyOf(one) === key && isRolling(one, podOwnerOf(one, all)));
    const workload = updated.get(urn) ?? unfinished;
    if (!workload || !isAwaited(workload)) return;
    if (updated.has(urn) && workload.kind === "MariaDB") await sleep(operatorSeconds * 1000);
    await wait({ ...workload, status: unfinished?.status });
  };
  // It must not wait. During an after hook, the engine holds a lock that each checkpoint needs, so no other step can start or end
  // (UpdateStep.Apply and SerializeResource, in 3.277).
  const hook = new pulumi.ResourceHook("pods-are-replaced", ({ urn, newInputs }) => {
    updated.set(urn, newInputs as KubeObject);
  });
  // No annotation lets a contract migration run under old pods.
  const guard = new pulumi.ResourceHook("rollouts-are-complete", async ({ newInputs }) => {
    for (const deployment of await deploymentsOf(newInputs as KubeObject, await flags()))
      await wait(deployment);
  });
  return ({ resource, type, props, opts }) => {
    if (isContractMigration(props)) {
      const beforeCreate = [...(opts.hooks?.beforeCreate ?? []), guard];
      return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeCreate } } };
    }
    if (!awaitedTypes.includes(type) && !isServerType(type)) return undefined;
    const key = keyOf(props);
    updateTimeouts.set(key, opts.customTimeouts?.update);
    if (!pulumi.runtime.isDryRun()) delayDependents(resource, (urn) => waitIfRolling(urn, key));
    const afterUpdate = [...(opts.hooks?.afterUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, afterUpdate } } };
  };
}

/**
 * The SDK registers a resource once it has the URNs of its dependencies. If `until` rejects, those dependents are left as they are,
 * and the program fails before the update deletes anything.
 */
export function delayDependents(resource: pulumi.Resource, until: (urn: string) => Promise<void>): void {
  // An inline program would otherwise end before a rollout without dependents.
  const release = pulumi.runtime.rpcKeepAlive();
  // The constructor sets the URN after it has run the transformations.
  queueMicrotask(() => {
    const urn = resource.urn.apply(async (urn) => {
      await until(urn).catch(failUpdate).finally(release);
      return urn;
    });
    Object.assign(resource, { urn });
  });
}

/** Unlike `apply`, it also settles for an unknown value. The SDK's types omit it. */
export const valueOf = <Value>(output: pulumi.Output<Value>): Promise<Value | undefined> =>
  (output as unknown as { promise: () => Promise<Value> }).promise();

/** After a change that did not go through the provider. */
export async function awaitReplacedPods(object: KubeObject, flags: string[]): Promise<void> {
  if (WORKLOADS.has(object.kind) && isAwaited(object))
    await awaitRollout(object, timeouts(object)!.update!, flags);
}

/** A server's StatefulSet, or the workload itself. */
function podOwnerOf(object: KubeObject, all: KubeObject[]): KubeObject {
  const name = statefulSetOf(object);
  const key = name && keyOf({ kind: "StatefulSet", metadata: { ...object.metadata, name } });
  return all.find((one) => keyOf(one) === key) ?? object;
}

/** Unlike `kubectl rollout status`, this ignores pods that became unready after their rollout, as on a lost node. */
function isRolling(workload: KubeObject, podOwner: KubeObject): boolean {
  const { kind, spec, status = {} } = podOwner;
  // With Galera's strategy, currentRevision does not advance, and updatedReplicas omits a pod that terminates on a lost node.
  if (spec.updateStrategy?.type === "OnDelete") return reasonOf(workload, "Updated") === "Updating";
  if (kind === "StatefulSet") return status.currentRevision !== status.updateRevision;
  const progress = reasonOf(workload, "Progressing");
  return progress !== undefined && progress !== "NewReplicaSetAvailable";
}

const reasonOf = (workload: KubeObject, type: string): string | undefined =>
  conditionOf(workload, type)?.reason;

const keyOf = ({ kind, metadata }: Partial<KubeObject>): string =>
  JSON.stringify([kind, metadata?.namespace, metadata?.name]);

const isContractMigration = ({ kind, metadata }: Partial<KubeObject>): boolean =>
  kind === "Job" && metadata?.labels?.["app.kubernetes.io/component"] === "db-contract";

/** The Deployments of a Job's service, as the cluster has them. */
async function deploymentsOf({ metadata }: KubeObject, flags: string[]): Promise<KubeObject[]> {
  const label = "app.kubernetes.io/instance";
  const scope = [`--namespace=${metadata.namespace}`, `--selector=${label}=${metadata.labels![label]}`];
  return list(connect(flags), "deployments", ...scope);
}

/** False if the pods are replaced by hand, or if an annotation overrides the provider's wait. */
function isAwaited(workload: KubeObject): boolean {
  const { annotations = {} } = workload.metadata;
  const isManual = workload.spec.paused || workload.spec.updateStrategy?.type === "OnDelete";
  const hasOwnWait = Boolean(annotations[WAIT_FOR]) && annotations[WAIT_FOR] !== waitFor(workload);
  return !isManual && annotations["pulumi.com/skipAwait"] !== "true" && !hasOwnWait;
}

async function awaitRollout(workload: KubeObject, timeout: string, flags: string[]): Promise<void> {
  const { kind, metadata } = workload;
  const name =
    kind === "RabbitmqCluster"
      ? `statefulset/${statefulSetOf(workload)}`
      : `${kind.toLowerCase()}/${metadata.name}`;
  const target = [name, `--namespace=${metadata.namespace}`];
  // `rollout status` does not support Galera's strategy.
  const status =
    kind === "MariaDB" ? ["wait", ...target, "--for=condition=Ready"] : ["rollout", "status", ...target];
  const kubectl = (...args: string[]): Promise<unknown> =>
    connect(flags)([...args, `--timeout=${timeout}`], { timeout: undefined });
  // Pulumi already shows the workload as updated. An ephemeral message stays out of the summary.
  void pulumi.log.info(`waiting for the rollout of ${name}`, undefined, undefined, true);
  try {
    // `rollout status` would fail at once, and end the update before it has applied what these pods lack.
    if (reasonOf(workload, "Progressing") === "ProgressDeadlineExceeded")
      await kubectl("wait", ...target, "--for=condition=Progressing");
    // Ready also holds while the update of its pods is still pending.
    if (kind === "MariaDB") await kubectl("wait", ...target, "--for=condition=Updated");
    await kubectl(...status);
  } catch (error) {
    throw new UserError(`the rollout of ${name} did not finish`, {
      why: (error as KubeError).detail.why,
      remedy: `read its pods' events and logs. Correct the settings, or wait for \`kubectl ${status.join(" ")}\`, before you update again; see docs/operate/updates.md#follow-an-update`,
    });
  }
}
