import { z } from "zod";

/* Quantities of Kubernetes: https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/ */

/** Of bytes, in units that are powers of 1024. */
export const size = z.string().regex(/^[1-9][0-9]*(Mi|Gi|Ti)$/, "a size such as 512Mi, 20Gi or 1Ti");

/** Of bytes, in any unit. */
export const anySize = z.string().regex(/^\d+(\.\d+)?([KMGTPE]i|[kMGTPE])?$/, "a size such as 20Gi");

export const processors = z.string().regex(/^\d+(\.\d+)?m?$/, "a CPU quantity such as 2, 0.5 or 500m");
