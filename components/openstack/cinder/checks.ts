import { list } from "../../../lib/kube/client";
import { firstNames } from "../../../lib/kube/objects";
import { hasLabels } from "../../../lib/kube/scheduling";
import { type Check, defineCheck, type Finding } from "../../live/check";
import type { Facts } from "../../live/facts";
import { defineNodeCheck, deselected, refusal, type Update, usageIn } from "../../service/node-usage";
import { lvmBackendOf, volumesByBackend } from "./backend-facts";
import { backendsOf, type CinderSpec } from "./settings";

/** An LVM backend has one pod, which the scheduler may start on any node with its labels. */
function checkLvmNodes({ nodes }: Pick<Facts, "nodes">, spec: CinderSpec): Finding[] {
  return Object.entries(backendsOf(spec)).flatMap(([name, backend]) => {
    if (backend.type !== "lvm") return [];
    const selected = nodes.filter((node) => hasLabels(node, backend.nodes));
    if (selected.length === 1) return [];
    const consequence =
      selected.length === 0
        ? "no node, so its cinder-volume cannot start"
        : `several nodes (${firstNames(selected)}), so its cinder-volume can restart on one without its volumes`;
    return {
      what: `genestack:cinder.backends.${name}.nodes selects ${consequence}`,
      remedy:
        "select the node with the volume group by kubernetes.io/hostname, and add a backend for each other node",
      blocks: "nothing",
      warnsAlways: true,
    };
  });
}

async function strandedVolumes(update: Update): Promise<Finding[]> {
  const findings = update.rendered.map(async ({ kind, metadata: { name }, spec }) => {
    const backend = kind === "StatefulSet" && lvmBackendOf(`${name}-0`, spec.template.spec);
    if (!backend) return [];
    const lost = deselected(update, (object) => object.kind === kind && object.metadata.name === name);
    if (lost.length === 0) return [];
    // The labels may have selected more nodes than the one with the volume group.
    const selector = `--field-selector=metadata.name=${name}-0`;
    const [pod] = await list(update.kubectl, "pods", selector);
    const holders = lost.filter(({ metadata }) => !pod?.spec.nodeName || metadata.name === pod.spec.nodeName);
    const count = holders.length > 0 && (await usageIn(update, "cinder-api", volumesByBackend))(backend);
    if (!count) return [];
    return refusal(
      `the update moves Cinder's LVM backend ${backend} off the node with its volumes (${count})`,
      holders,
      `select that node in genestack:cinder.backends.${backend}.nodes, and add a backend for each other node`,
    );
  });
  return (await Promise.all(findings)).flat();
}

export const checks: Check<CinderSpec>[] = [
  defineCheck({
    id: "lvm-nodes",
    ensures: "Each LVM backend selects one node",
    needs: ["nodes"],
    run: checkLvmNodes,
  }),
  defineNodeCheck("stranded-volumes", "LVM backends stay on the node with their volumes", strandedVolumes),
];
