import { entriesIn, runRequest } from "../jobs";
import { printOrphans } from "../orphans";
import { syncLoadBalancers } from "../orphans/load-balancers";
import { type Finding, textOfFindings } from "./findings";
import { findRestoreTemplate } from "./template";

/**
 * Aligns OVN's load balancers with the restored databases, lists the data that these no longer know, and freezes what
 * contradicts libvirt. Prints and returns what the restore has kept and frozen.
 *
 * @param services those that were restored. Default: all.
 */
export async function reconcile(services?: string[]): Promise<Finding[]> {
  if (!services) await syncLoadBalancers();
  const found = !services || services.includes("glance") ? await printOrphans() : undefined;
  const conflicts = services ? [] : (found?.conflicts ?? []);
  const template = await findRestoreTemplate();
  if (!template) return [];
  const resources = conflicts.map(({ kind, id }) => `${kind}:${id}`);
  const findings = entriesIn<Finding>(await runRequest(template, { action: "freeze", resources }));
  if (findings.length > 0) console.log(textOfFindings(findings));
  if (findings.some(({ outcome }) => outcome === "frozen"))
    console.log(
      "To list what is frozen, run `genestack unfreeze`. To unfreeze it, add a project, a user, an ID or --all.",
    );
  return findings;
}
