import { z } from "zod";
import { anySize } from "../../lib/quantities";
import { type Access, s3, s3Bucket } from "../service/storage";

/** Where restore points lie. */
export const backupTarget = z.discriminatedUnion("type", [
  /** A volume of the cluster, which is lost with it. */
  z.strictObject({ type: z.literal("volume"), size: anySize.optional() }),
  /** The Secret also has `encryptionKey`, and `ca.crt` if a private CA signed the store's certificate. */
  s3Bucket.extend({
    type: z.literal("s3"),
    /** The region that requests are signed for. Default: us-east-1. */
    region: z
      .string()
      .regex(/^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/, "a region such as eu-central-1")
      .optional(),
  }),
]);
type Given = z.output<typeof backupTarget>;
export type BackupTarget = Extract<Given, { type: "s3" }> | { type: "volume"; size: string };

/** The target that the settings name, or a volume. `size` is the footprint's. */
export const targetOf = (given: Given | undefined, size = "50Gi"): BackupTarget =>
  given?.type === "s3" ? given : { type: "volume", size: given?.size ?? size };

/** The Secret with the key that encrypts restore points. */
export interface EncryptionKey {
  secret: string;
  key: string;
  /** Whether it is made here; otherwise whoever keeps it has put it there. */
  made: boolean;
}

export const volumeKeySecret = "backup-key";

export const encryptionKeyOf = (target: BackupTarget): EncryptionKey =>
  target.type === "s3"
    ? { secret: target.secret, key: "encryptionKey", made: false }
    : { secret: volumeKeySecret, key: "key", made: true };

/** Whether changes are saved as they come: a volume of the cluster would be lost with what it is to replace. */
export const hasLog = ({ type }: Given): boolean => type === "s3";

/** Where a volume with them is mounted. */
const path = "/var/lib/restore-points";

/** Where the store's CA certificate is mounted. */
const caPath = "/etc/backup-ca";

/** What scripts/restore_points.py is told of it. */
export const targetConfiguration = (target: BackupTarget): object =>
  target.type === "volume"
    ? { path }
    : { endpoint: target.endpoint, bucket: target.bucket, ca: `${caPath}/ca.crt` };

/** What its pods need for it. */
export function targetAccess(target: BackupTarget): Access {
  if (target.type === "volume")
    return {
      volumes: { points: { path, claim: "points" } },
      claims: { points: { size: target.size, accessMode: "ReadWriteOnce" } },
    };
  const access = s3(target, { accessKey: "AWS_ACCESS_KEY_ID", secretKey: "AWS_SECRET_ACCESS_KEY" });
  return {
    ...access,
    volumes: { ca: { path: caPath, secret: target.secret, keys: ["ca.crt"], optional: true } },
    env: [
      ...access.env!,
      { name: "AWS_DEFAULT_REGION", value: target.region ?? "us-east-1" },
      // Sums that not every store understands, and that newer clients send by default.
      { name: "AWS_REQUEST_CHECKSUM_CALCULATION", value: "when_required" },
      { name: "AWS_RESPONSE_CHECKSUM_VALIDATION", value: "when_required" },
    ],
  };
}
