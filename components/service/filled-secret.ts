import type * as pulumi from "@pulumi/pulumi";
import { type KubernetesResource, registerObject } from "../chart";

/** A Secret that a Job fills. Pulumi leaves its data alone, and with `retain` it outlives the stack. */
export function filledSecret(
  metadata: { name: string; namespace: string; labels: Record<string, string> },
  { retain, parent }: { retain: boolean; parent: pulumi.Resource },
): KubernetesResource {
  return registerObject(
    metadata.name,
    { apiVersion: "v1", kind: "Secret", metadata, type: "Opaque" },
    // Pulumi's provider takes over the fields that kubectl has written, and drops those that it is not told to ignore.
    { parent, retainOnDelete: retain, ignoreChanges: ["data"] },
  );
}
