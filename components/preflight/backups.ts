import { holderVariable } from "../../lib/cloud-lock";
import type { Settings } from "../../settings/schema";
import { unfinishedProblem } from "../backup/unfinished";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

const keys = ["accessKey", "secretKey", "encryptionKey"];

/** Without its Secret, what saves the databases would wait for ever, and the update with it. */
export function checkBackups({ secrets }: Pick<Cluster, "secrets">, { backup }: Settings): Finding[] {
  if (backup.target?.type !== "s3") return [];
  const { secret } = backup.target;
  const missing = keys.filter((key) => !secrets.get(secret)?.has(key));
  if (missing.length === 0) return [];
  const lines = keys.map((key) => `${key}=...`).join(", ");
  const data = missing.map((key) => `${key}: ...`).join(", ");
  return [
    {
      what: `backups need ${missing.join(" and ")} in the Secret openstack/${secret}`,
      // Recreating the Secret could lose the key of existing backups.
      remedy: secrets.has(secret)
        ? `kubectl patch secret ${secret} -n openstack --patch-file=FILE, with the line stringData: { ${data} }`
        : `kubectl create secret generic ${secret} -n openstack --from-env-file=FILE, with the lines ${lines}`,
      blocks: "every update",
    },
  ];
}

/** It blocks nothing, because an update may be what the restore needs. */
export function checkUnfinishedRestore({ unfinishedRestore }: Pick<Cluster, "unfinishedRestore">): Finding[] {
  const isPartOfIt = process.env[holderVariable]?.startsWith("`genestack restore");
  if (!unfinishedRestore || isPartOfIt) return [];
  return [{ ...unfinishedProblem(unfinishedRestore), blocks: "nothing", warnsAlways: true }];
}
