import type * as pulumi from "@pulumi/pulumi";
import { setFields } from "../chart";

/** Sets the size of the volume `data` of these pods of StatefulSets. */
export function growVolumes(
  pods: string[],
  { namespace, storage }: { namespace: string; storage: { size: string } },
  options: pulumi.CustomResourceOptions,
): void {
  for (const pod of pods) {
    const name = `data-${pod}`;
    setFields(
      name,
      {
        apiVersion: "v1",
        kind: "PersistentVolumeClaim",
        metadata: { name, namespace },
        spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: storage.size } } },
      },
      options,
    );
  }
}
