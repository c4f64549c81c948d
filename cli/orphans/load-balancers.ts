import { withOvnAddresses } from "../../components/openstack/ovn/ovn-client";
import { environmentName } from "../../components/service/configuration";
import { python } from "../../components/service/program";
import { messageOf } from "../../lib/error";
import { withProgress } from "../output";
import { exec, listPods, podsOf, readScript, runningPod } from "./pods";

/** The autoscaler may delete the pod meanwhile, and the script is idempotent. */
const attempts = 3;

/**
 * Makes OVN's load balancers match Octavia's database. Call it when OVN has Neutron's networks again. Never throws: the restore
 * itself has succeeded.
 */
export async function syncLoadBalancers(): Promise<void> {
  for (let attempt = 1; attempt <= attempts; attempt++)
    try {
      return await withProgress("Synchronizing load balancers", sync);
    } catch (error) {
      if (attempt === attempts)
        console.error(
          `Cannot synchronize load balancers with OVN: ${messageOf(error)}\nRecreate those that do not respond.`,
        );
    }
}

async function sync(): Promise<void> {
  const pods = await listPods();
  if (podsOf(pods, "octavia", /^api$/).length === 0) return;
  // The provider needs the driver agent's sockets, which only the API's pod has.
  const pod = runningPod(pods, "octavia", "api");
  const internal = `${environmentName("service_auth", "valid_interfaces")}=internal`;
  const command = ["env", internal, ...withOvnAddresses(python, "-")];
  const output = await exec(pod, command, readScript("load_balancers.py"), 3600);
  for (const line of output.match(/^(Recreated|Deleted) load balancer .*$/gm) ?? []) console.log(line);
}
