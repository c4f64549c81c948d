import { printOrphans } from "../orphans";
import { syncLoadBalancers } from "../orphans/load-balancers";

/**
 * Aligns OVN's load balancers with the restored databases, and lists the data that these no longer know.
 *
 * @param services those that were restored. Default: all.
 */
export async function reconcile(services?: string[]): Promise<void> {
  if (!services) await syncLoadBalancers();
  if (!services || services.includes("glance")) await printOrphans();
}
