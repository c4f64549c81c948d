import { firstNames, type KubeObject } from "../../lib/kube/objects";
import { lastingTaints } from "../../lib/kube/scheduling";
import type { Spec } from "../../settings/footprints";
import { roles, tolerationsOf } from "../../settings/placement";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

const supported = "linux/amd64";

const platformOf = ({ metadata: { labels = {} } }: KubeObject): string =>
  `${labels["kubernetes.io/os"] ?? "linux"}/${labels["kubernetes.io/arch"] ?? "amd64"}`;

/** The scheduler ignores an image's platform. This blocks no update, because a stack can have images of its own. */
export function checkPlatform({ nodes }: Pick<Facts, "nodes">, settings: Settings): Finding[] {
  // Labels are not enough: the node-local proxies run on every node whose taints any role tolerates.
  const tolerations = tolerationsOf(settings, roles);
  const unsupported = nodes.filter(
    (node) => platformOf(node) !== supported && lastingTaints(node, tolerations).length === 0,
  );
  if (unsupported.length === 0) return [];
  const platforms = [...new Set(unsupported.map(platformOf))].join(" and ");
  return [
    {
      what: `the cloud's images are for ${supported}, but its pods can be scheduled on ${platforms} nodes (${firstNames(unsupported)})`,
      remedy: "give these nodes a NoSchedule taint that no role in genestack:nodes tolerates",
      blocks: "nothing",
      warnsAlways: true,
    },
  ];
}

export const platform = defineCheck({
  id: "platform",
  ensures: "The images fit every node's platform",
  needs: ["nodes"],
  run: (facts, { settings }: Spec) => checkPlatform(facts, settings),
});
