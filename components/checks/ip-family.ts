import { isIPv6 } from "node:net";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

/** Services get an address of the primary family, and the servers behind them listen only on IPv4. */
export function checkIpFamily({ apiServiceIp }: Pick<Facts, "apiServiceIp">): Finding[] {
  if (!isIPv6(apiServiceIp)) return [];
  return [
    {
      what: `the cluster's primary IP family is IPv6 (the Service kubernetes has ${apiServiceIp}), but the cloud's pods listen on IPv4`,
      remedy: "use an IPv4 cluster, or a dual-stack one with IPv4 first. Instances can have IPv6 on either",
      blocks: "every update",
    },
  ];
}

export const ipFamily = defineCheck({
  id: "ip-family",
  ensures: "The cluster's primary IP family is IPv4",
  needs: ["apiServiceIp"],
  run: checkIpFamily,
});
