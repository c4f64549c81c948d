import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

/** MariaDB's operator, the gateway and live migration use fully qualified names. */
export function checkDomain(
  { domains }: Pick<Facts, "domains">,
  { clusterDomain }: Pick<Settings, "clusterDomain">,
): Finding[] {
  const [domain] = domains;
  if (domain === undefined || domains.includes(clusterDomain)) return [];
  return [
    {
      what: `the cluster domain is ${domain}, but genestack:clusterDomain is ${clusterDomain}`,
      remedy: `pulumi config set genestack:clusterDomain ${domain}`,
      blocks: "every update",
    },
  ];
}

export const clusterDomain = defineCheck({
  id: "cluster-domain",
  ensures: "`genestack:clusterDomain` is the cluster's domain",
  needs: ["domains"],
  run: (facts, { settings }: Spec) => checkDomain(facts, settings),
});
