import type { Settings } from "../../settings/schema";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

const keys = ["accessKey", "secretKey", "encryptionKey"];

/** Without its Secret, what saves the databases would wait for ever, and the update with it. */
export function checkBackups({ backupKeys }: Pick<Cluster, "backupKeys">, { backup }: Settings): Finding[] {
  const missing = keys.filter((key) => !backupKeys.includes(key));
  if (backup.target?.type !== "s3" || missing.length === 0) return [];
  const { secret } = backup.target;
  const lines = keys.map((key) => `${key}=...`).join(", ");
  return [
    {
      what: `backups need ${missing.join(" and ")} in the Secret openstack/${secret}`,
      remedy: `kubectl create secret generic ${secret} -n openstack --from-env-file=FILE, with the lines ${lines}`,
      blocks: "every update",
    },
  ];
}
