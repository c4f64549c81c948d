import type { KubeObject } from "../../lib/kube/objects";
import { defineCheck, type Finding } from "../live/check";

/** The provider keeps an object's inputs among its outputs. */
type Recorded = KubeObject & { __inputs?: KubeObject };

/** Pulumi replaces a claim whose `storageClassName` changes, even to the class that it has by default, and deletes the old one first. */
export const checkClaims = (recorded: Recorded[], live: KubeObject[], rendered: KubeObject[]): Finding[] =>
  live.flatMap(({ metadata: { name }, spec }): Finding[] => {
    const isClaim = ({ kind, metadata }: KubeObject): boolean =>
      kind === "PersistentVolumeClaim" && metadata.name === name;
    const [before, after] = [recorded.find(isClaim)?.__inputs, rendered.find(isClaim)];
    if (!before?.spec || !after) return [];
    const [from, to]: (string | undefined)[] = [before.spec.storageClassName, after.spec.storageClassName];
    const isRetained = before.metadata.annotations?.["helm.sh/resource-policy"] === "keep";
    if (from === to || (isRetained && [undefined, spec.storageClassName].includes(to))) return [];
    return [
      {
        what: `the volume ${name} would be replaced, because its StorageClass setting has changed`,
        remedy: from ? `set it to ${from} again` : "remove that setting again",
        blocks: "every update",
      },
    ];
  });

export const volumeReplacement = defineCheck({
  id: "volume-replacement",
  ensures: "The update replaces no volume",
  guardsData: true,
  needs: ["recorded", "claims", "rendered"],
  run: ({ recorded, claims, rendered }) => checkClaims(recorded, claims, rendered),
});
