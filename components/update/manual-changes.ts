import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { connect, type Kubectl, readJson } from "../../lib/kube/client";
import { managersOf } from "../../lib/kube/managed-fields";
import { type KubeObject, referenceTo } from "../../lib/kube/objects";
import { retrySeconds, withRetries } from "../../lib/kube/retry";
import type { KubernetesResource } from "../chart/register";
import { awaitReplacedPods, delayDependents, valueOf } from "../chart/rollout";
import { isManual, manualChanges, watchedKinds } from "../live/manual-changes";

/**
 * Reverts what was set by hand, once a refresh has brought it into the state. The provider compares only the fields that the
 * stack sets, and would leave a CronJob suspended.
 *
 * @param flags select kubectl's cluster
 */
export function revertManualChanges(flags: () => Promise<string[]>): pulumi.ResourceTransformation {
  return ({ resource, type, props }) => {
    const isWatched = watchedKinds.includes(props.kind) && type.endsWith(`:${props.kind}`);
    if (!isWatched || pulumi.runtime.isDryRun()) return undefined;
    delayDependents(resource, async () => {
      const outputs = resource as KubernetesResource;
      const [metadata, spec] = await Promise.all([valueOf(outputs.metadata), valueOf(outputs.spec)]);
      const recorded: KubeObject = { apiVersion: props.apiVersion, kind: props.kind, metadata, spec };
      // An update with --target has no outputs of what it did not create.
      if (!spec || (spec.replicas !== 0 && !managersOf(recorded).some(isManual))) return;
      const declared = { spec: await valueOf(pulumi.output(props.spec)) };
      const kubectl = connect(await flags());
      const paths = await withRetries(() => revert(recorded, declared, kubectl), retrySeconds.cleanup);
      if (paths.length === 0) return;
      void pulumi.log.info(`reverted what was set by hand: ${paths.join(", ")}`, resource);
      await awaitReplacedPods({ ...recorded, ...declared }, await flags());
    });
    return undefined;
  };
}

/** Returns the paths of the reverted fields. */
async function revert(
  recorded: KubeObject,
  declared: Partial<KubeObject>,
  kubectl: Kubectl,
): Promise<string[]> {
  const get = ["get", referenceTo(recorded), `--namespace=${recorded.metadata.namespace}`];
  const flags = ["--ignore-not-found", "--show-managed-fields", "--output=json"];
  const live = await readJson<KubeObject | undefined>(kubectl, [...get, ...flags]);
  if (!live || !isDeepStrictEqual(editsOf(live), editsOf(recorded))) return [];
  const changes = manualChanges(live, declared);
  if (changes.length + manualChanges(live).length === 0) return [];
  for (const change of changes) change.overwrite();
  // A field that was set back by hand then no longer counts as changed.
  live.metadata.managedFields = managersOf(live).filter((entry) => !isManual(entry));
  // The provider takes over the fields of this manager. With another name, its next update of them would conflict.
  const replace = ["replace", "--field-manager=before-first-apply", "--filename=-"];
  await kubectl([...replace, `--namespace=${live.metadata.namespace}`], { input: JSON.stringify(live) });
  return changes.map(({ path }) => path);
}

/** The state keeps the reverted object until the next refresh, which must not undo a later edit. */
const editsOf = (object: KubeObject): string[] =>
  managersOf(object)
    .filter(isManual)
    .map(({ manager, time }) => `${manager} ${time}`);
