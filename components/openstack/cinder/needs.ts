import {
  type Feature,
  type ImageNeed,
  need,
  type NodeNeed,
  type SecretNeed,
  storeNeeds,
  storeSecret,
} from "../../service/needs";
import type { VolumeBackend } from "./backends";
import { backendsOf, type CinderSpec, volumeBackupOf } from "./settings";

export function imageNeeds(spec: CinderSpec): ImageNeed[] {
  const backup = volumeBackupOf(spec);
  const backendNeeds = Object.entries(backendsOf(spec)).flatMap(([name, { type }]): ImageNeed[] => {
    const setting = `cinder.backends.${name}`;
    const iscsi = (purpose: string): ImageNeed => need(setting, "cinder", "iscsiadm", purpose);
    switch (type) {
      case "rbd":
        return storeNeeds(setting, "cinder", type);
      case "nfs":
        return [need(setting, "cinder", "mount.nfs", "mounting the shares")];
      case "lvm":
        // The LVM driver reads and writes images through the local device; backups and migrations attach over iSCSI.
        return [
          need(setting, "cinder", "lvm2", "creating volumes"),
          backup.type === "none" ? { ...iscsi("volume migration"), optional: true } : iscsi("volume backups"),
        ];
      case "driver":
        return [{ ...iscsi("image copies and backups if the driver uses iSCSI"), optional: true }];
      case "files":
        return [];
    }
  });
  return [...backendNeeds, ...storeNeeds("cinder.backup", "cinder", backup.type)];
}

const modules: Partial<Record<VolumeBackend["type"], Feature>> = {
  lvm: "kernel module dm_mod",
  nfs: "kernel module nfs",
};

export function nodeNeeds(spec: CinderSpec): NodeNeed[] {
  return Object.entries(backendsOf(spec)).flatMap(([name, { type }]) => {
    const feature = modules[type];
    const setting = `genestack:cinder.backends.${name}: { type: ${type} }`;
    return feature
      ? [{ feature, setting, remedy: "install the kernel modules, or choose another type" }]
      : [];
  });
}

export function secretNeeds({ settings: { cinder } }: CinderSpec): SecretNeed[] {
  return [
    ...Object.entries(cinder.backends ?? {}).flatMap(([name, backend]) =>
      storeSecret(`cinder.backends.${name}`, backend),
    ),
    ...storeSecret("cinder.backup", cinder.backup),
  ];
}
