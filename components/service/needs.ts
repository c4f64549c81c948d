import type { Software } from "../../releases/publishers";
import type { Component } from "../../releases/versions";

/** Software that a setting needs in an image. */
export interface ImageNeed {
  /** The setting, as a stack file names it. */
  setting: string;
  image: Component | "libvirt";
  software: Software;
  /** What the software is needed for. */
  purpose: string;
  /** The setting is usable without it, apart from `purpose`. */
  optional?: boolean;
}

export const need = (
  setting: string,
  image: ImageNeed["image"],
  software: Software,
  purpose: string,
): ImageNeed => ({
  setting: `genestack:${setting}`,
  image,
  software,
  purpose,
});

export function storeNeeds(setting: string, image: Component, type: string | undefined): ImageNeed[] {
  if (type === "s3") return [need(setting, image, "boto3", "S3")];
  return type === "rbd" || type === "ceph" ? [need(setting, image, "Ceph client", "Ceph")] : [];
}

/** A kernel module or device of a node. */
export type Feature = `kernel module ${"openvswitch" | "dm_mod" | "nfs"}` | "/dev/net/tun" | "/dev/kvm";

/** What a setting needs on the nodes. */
export interface NodeNeed {
  feature: Feature;
  /** The setting and its value, as in a stack file. */
  setting: string;
  /** What to do if a node lacks it. */
  remedy: string;
}

/** A Secret that a setting names, and that the user creates in the namespace `openstack`. */
export interface SecretNeed {
  /** Without `genestack:`. */
  setting: string;
  secret: string;
  keys: readonly string[];
  /** Whether their values are OpenStack options, which pods get as environment variables. Default: they are files. */
  areOptions?: boolean;
}

const storeKeys: Record<string, string[]> = {
  s3: ["accessKey", "secretKey"],
  rbd: ["keyring"],
  ceph: ["keyring"],
  swift: ["swift-store.conf"],
};

/** The Secret of a store or backend, if it has one. */
export function storeSecret(
  setting: string,
  store?: { type: string; secret?: string; secretOptions?: string[] },
): SecretNeed[] {
  if (store?.secret === undefined) return [];
  const { type, secret, secretOptions } = store;
  const keys = secretOptions ?? storeKeys[type] ?? [];
  return [{ setting, secret, keys, areOptions: type === "s3" || secretOptions !== undefined }];
}

/** The PersistentVolumeClaim that all pods of a service mount. `SERVICE.storage` configures it. */
export interface SharedVolumeNeed {
  claim: string;
  storageClass?: string;
  /** How to do without it. */
  alternative: string;
}
