import { basename } from "node:path";
import { type BackendFacts, type EnabledBackend, listedIn } from "../../service/backend-facts";

/** Cached images are volumes too, but belong to no user. */
const userVolumes =
  "volumes WHERE deleted = 0 AND id NOT IN (SELECT volume_id FROM image_volume_cache_entries)";

/** A volume's host is HOST@BACKEND#POOL. */
export const volumesByBackend = `SELECT SUBSTRING_INDEX(SUBSTRING_INDEX(host, '#', 1), '@', -1), COUNT(*) FROM ${userVolumes} GROUP BY 1`;

/** Without its module, which differs in cinder_nfs.py and when upstream moves a driver. */
const driverClass = ({ options }: EnabledBackend): string | undefined =>
  options.volume_driver?.split(".").at(-1);

const backends: BackendFacts = {
  noun: "backend",
  setting: "backends",
  resources: "volumes",
  enabled: listedIn("cinder.conf", { DEFAULT: "enabled_backends" }),
  succeeds: (current, next) =>
    current.name === next.name &&
    driverClass(current) === driverClass(next) &&
    ["rbd_pool", "volume_group"].every((name) => current.options[name] === next.options[name]),
  usage: volumesByBackend,
};

/** A volume records its share as text, and the driver mounts only the listed ones. Another name of the server is another share. */
const shares: BackendFacts = {
  noun: "NFS share",
  setting: "backends",
  resources: "volumes",
  enabled: (files) =>
    backends.enabled(files).flatMap(({ name: backend, options }) => {
      const listed = files[basename(options.nfs_shares_config ?? "")]?.match(/^\S+/gm) ?? [];
      return listed.map((name) => ({ name, options: {}, partOf: backend }));
    }),
  succeeds: (current, next) => current.name === next.name && current.partOf === next.partOf,
  usage: `SELECT provider_location, COUNT(*) FROM ${userVolumes} GROUP BY 1`,
};

/** cinder-backup restores and deletes only backups of its own driver. They record their pool or bucket, so that may change. */
const backupDriver: BackendFacts = {
  noun: "backup driver",
  setting: "backup",
  resources: "backups",
  enabled: listedIn("cinder.conf", { DEFAULT: "backup_driver" }),
  usage: "SELECT service, COUNT(*) FROM backups WHERE deleted = 0 GROUP BY 1",
};

export const backendFacts: BackendFacts[] = [backends, shares, backupDriver];

/** The LVM backend that a pod serves, if any. cinder-backup mounts the same directory, but stores nothing on its node. */
export function lvmBackendOf(
  pod: string,
  spec: { volumes?: { hostPath?: { path: string } }[] },
): string | undefined {
  const usesLvm = spec.volumes?.some(({ hostPath }) => hostPath?.path === "/run/lvm");
  return usesLvm ? /^cinder-volume-(.+)-0$/.exec(pod)?.[1] : undefined;
}
