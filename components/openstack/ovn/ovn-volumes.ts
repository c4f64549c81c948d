import type * as pulumi from "@pulumi/pulumi";
import { podNames } from "../../chart/stateful-set";
import { growVolumes } from "../../infrastructure/grow-volumes";
import type { OvnArgs } from "./index";

/**
 * Leaves the template of a StatefulSet's volumes as it was made. Kubernetes lets nobody change it: another size there would
 * mean another StatefulSet, and no servers meanwhile.
 */
export const keepVolumeTemplates: pulumi.ResourceTransformation = ({ type, props, opts }) =>
  type === "kubernetes:apps/v1:StatefulSet"
    ? { props, opts: { ...opts, ignoreChanges: ["spec.volumeClaimTemplates"] } }
    : undefined;

/** Sets the size of each server's volume, which is there by then and grows while the server runs. */
export function sizeVolumes(
  { namespace, servers, storage }: Pick<OvnArgs, "namespace" | "servers" | "storage">,
  options: pulumi.CustomResourceOptions,
): void {
  const pods = ["ovn-nb", "ovn-sb"].flatMap((database) => podNames(database, servers));
  growVolumes(pods, { namespace, storage }, options);
}
