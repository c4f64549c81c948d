import { printOrphans } from "../orphans";
import { syncLoadBalancers } from "../orphans/load-balancers";

/** After a restore of all databases: aligns OVN's load balancers with them, and lists the data that they no longer know. */
export async function reconcile(): Promise<void> {
  await syncLoadBalancers();
  await printOrphans();
}
