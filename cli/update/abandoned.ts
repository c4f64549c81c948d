import { runKubectl } from "../../lib/kube-context";
import { noPrompt } from "../kubectl";
import { findTarget, type Target } from "./target";

/**
 * Pulumi does not delete what a killed update was creating, so the workers of a newer release would outlive its rollback. Call it
 * after an update has succeeded, which has adopted those that the settings still declare.
 */
export async function deleteAbandonedWorkloads({ stack, state: before }: Target): Promise<void> {
  if (!before?.abandoned.length) return;
  const { state } = await findTarget(stack);
  for (const { kind, metadata } of state?.abandoned ?? []) {
    const object = [kind, metadata.name, `--namespace=${metadata.namespace}`];
    const deleted = await runKubectl(["delete", ...object, "--ignore-not-found", noPrompt], { timeout: 60 });
    if (deleted) console.error(`Deleted the ${kind} ${metadata.name}, which a killed update had created.`);
  }
}
