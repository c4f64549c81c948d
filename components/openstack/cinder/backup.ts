import { z } from "zod";
import { anySize } from "../../../lib/quantities";
import { environmentName } from "../../service/configuration";
import { type Access, ceph, cephPool, objectStorageEgress, s3, s3Bucket } from "../../service/storage";

/** Where backups of volumes lie. */
export const volumeBackup = z.discriminatedUnion("type", [
  z.strictObject({ type: z.literal("none") }),
  /** A volume of the cluster. */
  z.strictObject({ type: z.literal("posix"), size: anySize }),
  s3Bucket.extend({ type: z.literal("s3") }),
  /** The cloud's own object store. */
  z.strictObject({ type: z.literal("swift") }),
  cephPool.extend({ type: z.literal("rbd") }),
]);
export type VolumeBackup = z.output<typeof volumeBackup>;

export interface Backup {
  /** Of [DEFAULT]. */
  options: Record<string, string | number | boolean>;
  access: Access;
}

const drivers = "cinder.backup.drivers";
const variable = (option: string) => environmentName("DEFAULT", option);

/**
 * How many backups and restores a pod has memory for, given the MiB that the driver takes at a time: as they are, compressed,
 * and on their way. The others wait.
 */
const atOnce = (mebibytes: number) => ({ backup_max_operations: Math.floor(768 / (3 * mebibytes)) });

/**
 * Undefined without backups.
 *
 * @param backends the names of the volume backends
 */
export function backup(chosen: VolumeBackup, backends: string[], objectStorage?: string): Backup | undefined {
  switch (chosen.type) {
    case "none":
      return undefined;
    case "posix": {
      const path = "/var/lib/cinder-backups";
      return {
        options: {
          backup_driver: `${drivers}.posix.PosixBackupDriver`,
          backup_posix_path: path,
          // Bytes of each file of a backup, all of which are in memory at once: the default is 1.9 GiB.
          backup_file_size: 128 * 2 ** 20,
          ...atOnce(128),
        },
        access: {
          volumes: { backups: { path, claim: "backups" } },
          claims: { backups: { size: chosen.size, accessMode: "ReadWriteOnce" } },
        },
      };
    }
    case "s3":
      return {
        options: {
          backup_driver: `${drivers}.s3.S3BackupDriver`,
          backup_s3_endpoint_url: chosen.endpoint,
          backup_s3_store_bucket: chosen.bucket,
          ...atOnce(50),
        },
        access: s3(chosen, {
          accessKey: variable("backup_s3_store_access_key"),
          secretKey: variable("backup_s3_store_secret_key"),
        }),
      };
    case "swift":
      return {
        options: {
          backup_driver: `${drivers}.swift.SwiftBackupDriver`,
          swift_catalog_info: "object-store:swift:internalURL",
          // The transfer can outlast the user's token.
          backup_swift_service_auth: true,
          ...atOnce(50),
        },
        access: { egress: [80, 443, 8080, ...objectStorageEgress(objectStorage)] },
      };
    case "rbd": {
      // The name is that of its Ceph configuration and keyring. No backend's name starts with a digit.
      const { file, access } = ceph("cinder", backends.includes("backup") ? "0-backup" : "backup", chosen);
      return {
        options: {
          backup_driver: `${drivers}.ceph.CephBackupDriver`,
          backup_ceph_conf: file,
          backup_ceph_user: chosen.user,
          backup_ceph_pool: chosen.pool,
          ...atOnce(128),
        },
        access,
      };
    }
  }
}
