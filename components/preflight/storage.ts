import type { Spec } from "../../settings/footprints";
import type { KubeObject } from "../chart";
import type { FixedVolumes } from "../infrastructure/changes";
import { storesOf } from "../openstack/glance/stores";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

type Chosen = Spec;

/** What volumes need: a StorageClass, one that can be shared for images on several nodes, and room to grow. */
export function checkStorage(cluster: Pick<Cluster, "storageClasses" | "claims">, chosen: Chosen): Finding[] {
  const { storageClass: name } = chosen.settings;
  const storageClass = classOf(name, cluster.storageClasses);
  if (!storageClass) return cluster.claims.length > 0 ? [] : [noClass(name, cluster.storageClasses)];
  return [
    ...(storageClass.allowVolumeExpansion === true ? [] : [fixed(storageClass)]),
    ...images(cluster, chosen),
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
}: Pick<Cluster, "storageClasses" | "claims">): FixedVolumes {
  const fixed = storageClasses.filter(({ allowVolumeExpansion }) => allowVolumeExpansion !== true);
  const names = new Set(fixed.map(({ metadata }) => metadata.name));
  return Object.fromEntries(
    claims
      .filter(({ spec }) => names.has(spec.storageClassName))
      .map(({ metadata, spec }) => [metadata.name, spec.storageClassName as string]),
  );
}

/** The volume of images, where they lie in files. */
function images({ storageClasses, claims }: Pick<Cluster, "storageClasses" | "claims">, chosen: Chosen) {
  const { services, glance, storageClass } = chosen.settings;
  const keepsFiles = Object.values(storesOf(chosen.settings)).some(({ type }) => type === "file");
  const isThere = claims.some(({ metadata }) => metadata.name === "glance-images");
  if (!services.includes("glance") || !keepsFiles || isThere) return [];
  const name = glance.storage?.storageClass ?? storageClass;
  const chosenClass = classOf(name, storageClasses);
  if (!chosenClass) return [noClass(name, storageClasses, "glance.storage.storageClass")];
  const isShared = chosen.footprint.image.accessMode === "ReadWriteMany";
  return isShared && forOneNode.test(String(chosenClass.provisioner)) ? [unshared(chosenClass)] : [];
}

/**
 * Drivers whose file systems are for one node at a time:
 * https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes and the drivers' own pages
 */
const forOneNode =
  /(^|\.)(ebs\.csi\.aws\.com|disk\.csi\.azure\.com|pd\.csi\.storage\.gke\.io|cinder\.csi\.openstack\.org|rbd\.csi\.ceph\.com|topolvm\.io|rancher\.io\/local-path)$/;

const unshared = ({ metadata: { name } }: KubeObject): Finding => ({
  what: `Glance needs a ReadWriteMany volume, which StorageClass ${name} does not support`,
  remedy:
    "set genestack:glance.storage.storageClass to a class with ReadWriteMany, such as NFS or CephFS; " +
    "or store images elsewhere with genestack:glance.stores, which may be {} with genestack:ceph",
  blocks: "a first update",
});
