import type { KubeObject } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import { installedServices } from "../../settings/services";
import type { FixedVolumes } from "../infrastructure/changes";
import type { Facts } from "../live/facts";
import type { ServiceDefinition } from "../service/definition";
import { defineCheck, type Finding } from "../live/check";

/** What volumes need: a StorageClass, one that can be shared by pods on several nodes, and room to grow. */
export function checkStorage(cluster: Pick<Facts, "storageClasses" | "claims">, chosen: Spec): Finding[] {
  const { storageClass: name } = chosen.settings;
  const storageClass = classOf(name, cluster.storageClasses);
  if (!storageClass && cluster.claims.length === 0) return [noClass(name, cluster.storageClasses)];
  return [
    ...(storageClass && storageClass.allowVolumeExpansion !== true ? [fixed(storageClass)] : []),
    ...installedServices(chosen.settings).flatMap((service) => checkSharedVolumes(service, cluster, chosen)),
  ];
}

/** The class of a name, or the default one. */
const classOf = (name: string, classes: KubeObject[]) =>
  classes.find(name ? ({ metadata }) => metadata.name === name : isDefault);

const isDefault = ({ metadata: { annotations = {} } }: KubeObject) =>
  // The second one is that of old clusters, which Kubernetes still heeds.
  ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"].some(
    (name) => annotations[name] === "true",
  );

function noClass(name: string, classes: KubeObject[], setting = "storageClass"): Finding {
  const names = classes.map(({ metadata }) => metadata.name).join(", ");
  const choose = names ? `set genestack:${setting} to one of ${names}` : "install a CSI driver";
  return {
    what: name ? `StorageClass ${name} does not exist` : "there is no default StorageClass",
    remedy: name || !names ? choose : `${choose}, or make one the default`,
    blocks: "a first update",
  };
}

const fixed = ({ metadata: { name } }: KubeObject): Finding => ({
  what: `StorageClass ${name} does not allow volume expansion`,
  remedy:
    `kubectl patch storageclass ${name} -p '{"allowVolumeExpansion": true}', if its driver supports it; ` +
    "or choose sizes that you will not need to increase",
  blocks: "nothing",
});

/** What cannot grow of the volumes that the cloud has. */
export function fixedVolumes({
  storageClasses,
  claims,
}: Pick<Facts, "storageClasses" | "claims">): FixedVolumes {
  const fixed = storageClasses.filter(({ allowVolumeExpansion }) => allowVolumeExpansion !== true);
  const names = new Set(fixed.map(({ metadata }) => metadata.name));
  return Object.fromEntries(
    claims
      .filter(({ spec }) => names.has(spec.storageClassName))
      .map(({ metadata, spec }) => [metadata.name, spec.storageClassName as string]),
  );
}

/** Also for a service that joins a running cloud: a claim's StorageClass cannot be corrected later. */
function checkSharedVolumes(
  service: ServiceDefinition<Spec>,
  { storageClasses, claims }: Pick<Facts, "storageClasses" | "claims">,
  spec: Spec,
): Finding[] {
  const setting = `${service.name}.storage.storageClass`;
  const isShared = spec.footprint.image.accessMode === "ReadWriteMany";
  const isPatched = /storageClassName|accessModes/.test(
    JSON.stringify(spec.settings[service.name].patches ?? []),
  );
  const blocks = isPatched ? "nothing" : claims.length > 0 ? "a later update" : "a first update";
  return (service.volumeNeeds?.(spec) ?? [])
    .filter(({ claim }) => !claims.some(({ metadata }) => metadata.name === claim))
    .flatMap(({ storageClass: name = spec.settings.storageClass, alternative }): Finding[] => {
      const storageClass = classOf(name, storageClasses);
      if (!storageClass) return [{ ...noClass(name, storageClasses, setting), blocks }];
      if (!isShared || !forOneNode.test(String(storageClass.provisioner))) return [];
      return [
        {
          what: `${service.kind} needs a ReadWriteMany volume, which StorageClass ${storageClass.metadata.name} does not support`,
          remedy: `set genestack:${setting} to a class with ReadWriteMany, such as NFS or CephFS; or ${alternative}`,
          blocks,
        },
      ];
    });
}

/**
 * Drivers whose file systems are for one node at a time:
 * https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes and the drivers' own pages
 */
const forOneNode =
  /(^|\.)(ebs\.csi\.aws\.com|disk\.csi\.azure\.com|pd\.csi\.storage\.gke\.io|cinder\.csi\.openstack\.org|rbd\.csi\.ceph\.com|topolvm\.io|(local|zfs)\.csi\.openebs\.io|openebs\.io\/local|rancher\.io\/local-path)$/;

export const storage = defineCheck({
  id: "storage",
  ensures: "The StorageClasses exist, can grow, and can be shared where needed",
  needs: ["storageClasses", "claims"],
  run: checkStorage,
});
