import { z } from "zod";
import { labelKey, labels, labelValue } from "../components/chart/name-settings";
import type { Settings } from "./schema";

/** The API server's own rules, so that a mistake stops the preview: validateTolerations in pkg/apis/core/validation. */
const toleration = z
  .strictObject({
    key: labelKey.optional(),
    operator: z.enum(["Equal", "Exists"]).optional(),
    value: labelValue.optional(),
    effect: z.enum(["NoSchedule", "PreferNoSchedule", "NoExecute"]).optional(),
    tolerationSeconds: z.int().min(0).optional(),
  })
  .refine(
    (one) => one.key !== undefined || one.operator === "Exists",
    "a toleration with a key, or with operator: Exists",
  )
  .refine(
    (one) => one.operator !== "Exists" || !one.value,
    "a toleration without a value, because its operator is Exists",
  )
  .refine(
    (one) => one.tolerationSeconds === undefined || one.effect === "NoExecute",
    "a toleration with effect NoExecute, because it has tolerationSeconds",
  );
export type Toleration = z.output<typeof toleration>;

const role = z
  .strictObject({ labels: labels.optional(), tolerations: z.array(toleration).default([]) })
  .prefault({});

/** `genestack:nodes`: the labels that select the nodes of each role, and the taints that its pods tolerate. */
export const nodeRoles = z.strictObject({ controlPlane: role, compute: role, network: role }).prefault({});

/** Scheduling fields of a pod spec. */
export interface PodPlacement {
  nodeSelector?: Record<string, string>;
  tolerations?: Toleration[];
}

/** Placement of every pod that is neither a node agent nor tied to nodes of its own. Empty unless it is set. */
export function controlPlanePlacement({ nodes }: Pick<Settings, "nodes">): PodPlacement {
  const { labels = {}, tolerations } = nodes.controlPlane;
  return {
    ...(Object.keys(labels).length > 0 ? { nodeSelector: labels } : {}),
    ...(tolerations.length > 0 ? { tolerations } : {}),
  };
}

export const roles = ["controlPlane", "compute", "network"] as const;
export type Role = (typeof roles)[number];

/** The tolerations of these roles, each once. */
export function tolerationsOf({ nodes }: Pick<Settings, "nodes">, some: readonly Role[]): Toleration[] {
  const all = some.flatMap((role) => nodes[role].tolerations);
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
}
