import type { KubeObject } from "../chart";
import { labelsOf } from "../infrastructure/labels";
import { monitoringGroup } from "./operator";

export const metadataOf = (name: string, namespace: string): KubeObject["metadata"] => ({
  name,
  namespace,
  labels: labelsOf("monitoring", "monitoring", name),
});

/** One of the operator's kinds: https://prometheus-operator.dev/docs/api-reference/api/ */
export const customResource = (kind: string, name: string, namespace: string, spec: object): KubeObject => ({
  apiVersion: `${monitoringGroup}/v1`,
  kind,
  metadata: metadataOf(name, namespace),
  spec,
});

/** Selects pods by their application and, where given, their part of it. */
export const podsOf = (name: string, component?: string): { matchLabels: Record<string, string> } => ({
  matchLabels: {
    "app.kubernetes.io/name": name,
    ...(component ? { "app.kubernetes.io/component": component } : {}),
  },
});
