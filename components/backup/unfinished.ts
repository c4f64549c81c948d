import type { Kubectl } from "../../lib/kubectl";
import type { Restore } from "./restore";

/* The record of a restore that `genestack restore` has begun, and deletes when it has finished. */

export const recordName = "genestack-unfinished-restore";

export interface UnfinishedRestore {
  restore: Restore;
  /** The command as it was given. `latest` and `--undo` would choose another backup by now. */
  asked: string;
}

export async function readUnfinishedRestore(kubectl: Kubectl): Promise<UnfinishedRestore | undefined> {
  const record = ["configmap", recordName, "--namespace=openstack", "--ignore-not-found"];
  const json = await kubectl("get", ...record, "--output=jsonpath={.data.restore}");
  return json.trim() === "" ? undefined : (JSON.parse(json) as UnfinishedRestore);
}

/** The command that performs a restore, and continues it. */
export const commandOf = ({ point, services, asIs }: Restore): string =>
  `genestack restore ${point}${services ? ` --services ${services.join()}` : ""}${asIs ? " --as-is" : ""}`;

export const unfinishedProblem = ({ restore }: UnfinishedRestore): { what: string; remedy: string } => ({
  what: `the restore of ${restore.point} is unfinished, so services may be using data that no longer exists`,
  remedy: `unless it is still running, finish it with \`${commandOf(restore)}\``,
});
