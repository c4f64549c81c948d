import { kubectl } from "../../lib/kube/client";
import { ours } from "../../lib/kube/objects";
import { findTarget, type Target } from "./target";

/**
 * Pulumi does not delete what a killed update was creating, so the workers of a newer release would outlive its rollback. Call it
 * after an update has succeeded, which has adopted those that the settings still declare.
 */
export async function deleteAbandonedWorkloads({ stack, state: before }: Target): Promise<void> {
  if (!before?.abandoned.length) return;
  const { state } = await findTarget(stack);
  for (const { kind, metadata } of state?.abandoned ?? []) {
    const { name, namespace } = metadata;
    // A pending create stays in the state indefinitely, so the name may since have gone to one of the site's workloads.
    const object = [kind, `--field-selector=metadata.name=${name}`, `--namespace=${namespace}`, ours];
    const deleted = await kubectl(["delete", ...object, "--output=name"]);
    if (deleted.includes(`/${name}`))
      console.error(`Deleted the ${kind} ${name}, which a killed update had created.`);
  }
}
