import { isIPv6 } from "node:net";
import type { Kubectl } from "../../lib/kubectl";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

/** The Service `kubernetes` always has the cluster's primary IP family. It may be hidden from us, so it is not required. */
export const readApiServiceIp = (kubectl: Kubectl): Promise<string> =>
  kubectl("get", "service/kubernetes", "--namespace=default", "--output=jsonpath={.spec.clusterIP}").catch(
    () => "",
  );

/** Services get an address of the primary family, and the servers behind them listen only on IPv4. */
export function checkIpFamily({ apiServiceIp = "" }: Pick<Cluster, "apiServiceIp">): Finding[] {
  if (!isIPv6(apiServiceIp)) return [];
  return [
    {
      what: `the cluster's primary IP family is IPv6 (the Service kubernetes has ${apiServiceIp}), but the cloud's pods listen on IPv4`,
      remedy: "use an IPv4 cluster, or a dual-stack one with IPv4 first. Instances can have IPv6 on either",
      blocks: "every update",
    },
  ];
}
