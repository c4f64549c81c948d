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
