import { find, type Kubectl } from "../../lib/kube/client";
import type { Restore } from "./restore";

/* The record of a restore that `genestack restore` has begun, and deletes when it has finished. */

export const recordName = "genestack-unfinished-restore";

export interface UnfinishedRestore {
  restore: Restore;
  /** The command as it was given. `latest` and `--undo` would choose another backup by now. */
  asked: string;
}

export async function readUnfinishedRestore(kubectl: Kubectl): Promise<UnfinishedRestore | undefined> {
  const record = await find(kubectl, "configmap", recordName);
  return record && (JSON.parse(record.data.restore) as UnfinishedRestore);
}

/** The command that performs a restore, and continues it. */
export const commandOf = ({ point, services, asIs }: Restore): string =>
  `genestack restore ${point}${services ? ` --services ${services.join()}` : ""}${asIs ? " --as-is" : ""}`;
