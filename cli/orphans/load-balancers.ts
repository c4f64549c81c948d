import { messageOf } from "../../components/error";
import { environmentName } from "../../components/openstack/configuration";
import { withOvnAddresses } from "../../components/openstack/neutron/ovn-client";
import { environment } from "../../components/openstack/program";
import { exec, listPods, podsOf, runningPod } from "./pods";

/** Part of ovn-octavia-provider since 2025.1. It needs the driver agent's sockets, which only the API's pod has. */
const utility = `${environment}/bin/octavia-ovn-db-sync-util`;

/**
 * Recreates in OVN the load balancers that Octavia's database has. Call it after the update, when OVN has Neutron's networks
 * again. Never throws: the restore itself has succeeded.
 */
export async function syncLoadBalancers(): Promise<void> {
  try {
    const pods = await listPods();
    if (podsOf(pods, "octavia", /^api$/).length === 0) return;
    const pod = runningPod(pods, "octavia", "api");
    if ((await exec(pod, ["sh", "-c", `[ ! -x ${utility} ] || echo found`])) === "") {
      console.error(
        "Octavia before 2025.1 cannot synchronize load balancers with OVN. Recreate those that were changed or deleted after the backup.",
      );
      return;
    }
    const internal = `${environmentName("service_auth", "valid_interfaces")}=internal`;
    await exec(pod, ["env", internal, ...withOvnAddresses(utility)]);
    console.log("Synchronized Octavia's load balancers with OVN.");
  } catch (error) {
    console.error(`Cannot synchronize load balancers with OVN: ${messageOf(error)}`);
  }
}
