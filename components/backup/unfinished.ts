import { type Kubectl, readJson } from "../../lib/kube/client";
import type { Restore } from "./restore";

/* The record of a restore that `genestack restore` has begun, and deletes when it has finished. */

export const recordName = "genestack-unfinished-restore";

export interface UnfinishedRestore {
  restore: Restore;
  /** The command as it was given. `latest` and `--undo` would choose another backup by now. */
  asked: string;
}

export async function readUnfinishedRestore(kubectl: Kubectl): Promise<UnfinishedRestore | undefined> {
  const output = "--output=jsonpath={.data.restore}";
  return readJson(kubectl, ["get", "configmap", recordName, "--ignore-not-found", output]);
}

/** The command that performs a restore, and continues it. */
export const commandOf = ({ point, services, asIs }: Restore): string =>
  `genestack restore ${point}${services ? ` --services ${services.join()}` : ""}${asIs ? " --as-is" : ""}`;
