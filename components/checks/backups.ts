import { holderVariable } from "../../lib/cloud-lock";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { commandOf, readUnfinishedRestore } from "../backup/unfinished";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding, warning } from "../live/check";

const keys = ["accessKey", "secretKey", "encryptionKey"];

/** Without its Secret, what saves the databases would wait for ever, and the update with it. */
export function checkBackups({ secrets }: Pick<Facts, "secrets">, { backup }: Settings): Finding[] {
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

export const backupSecret = defineCheck({
  id: "backup-secret",
  ensures: "The Secret of the backups' bucket has all keys",
  needs: ["secrets"],
  run: (facts, { settings }: Spec) => checkBackups(facts, settings),
});

/** It blocks nothing, because an update may be what the restore needs. */
export const unfinishedRestore = defineCheck({
  id: "unfinished-restore",
  ensures: "No restore is unfinished",
  needs: ["kubectl"],
  run: async ({ kubectl }) => {
    const isPartOfIt = process.env[holderVariable]?.startsWith("`genestack restore");
    const record = isPartOfIt ? undefined : await readUnfinishedRestore(kubectl);
    if (!record) return [];
    return [
      warning(
        `the restore of ${record.restore.point} is unfinished, so services may be using data that no longer exists`,
        `unless it is still running, finish it with \`${commandOf(record.restore)}\``,
      ),
    ];
  },
});
