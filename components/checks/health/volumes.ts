import { namespace, readJson } from "../../../lib/kube/client";
import { isReady } from "../../../lib/kube/objects";
import { defineCheck, warning } from "../../live/check";

/** The part of a kubelet's /stats/summary that describes volumes. */
interface Summary {
  pods: {
    volume?: { pvcRef?: { name: string; namespace: string }; usedBytes: number; availableBytes: number }[];
  }[];
}

/** As the alert VolumeFillingUp has it. */
const limit = 0.85;

export const volumeSpace = defineCheck({
  id: "volume-space",
  ensures: "No volume is more than 85 % full",
  needs: ["nodes", "pods", "kubectl"],
  async run({ nodes, pods, kubectl }) {
    const holders = pods
      .filter(({ spec }) => spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim))
      .map(({ spec }) => spec.nodeName);
    const asked = nodes.filter((node) => isReady(node) && holders.includes(node.metadata.name));
    const summaries = await Promise.all(
      asked.map(({ metadata }) =>
        readJson<Summary>(kubectl, ["get", `--raw=/api/v1/nodes/${metadata.name}/proxy/stats/summary`], {
          timeout: 20,
        }),
      ),
    );
    const usage = summaries
      .flatMap(({ pods }) => pods.flatMap(({ volume = [] }) => volume))
      .filter(({ pvcRef }) => pvcRef?.namespace === namespace)
      .map(
        ({ pvcRef, usedBytes, availableBytes }) =>
          [pvcRef!.name, usedBytes / (usedBytes + availableBytes)] as const,
      );
    // Several pods may mount one volume.
    return [...new Map(usage)]
      .filter(([, share]) => share > limit)
      .map(([name, share]) =>
        warning(
          `the volume ${name} is ${Math.floor(share * 100)} % full`,
          "expand it; see docs/configure/storage.md",
        ),
      );
  },
});
