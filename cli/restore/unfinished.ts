import { setTimeout as sleep } from "node:timers/promises";
import type { Restore } from "../../components/backup/restore";
import {
  commandOf,
  readUnfinishedRestore,
  recordName,
  type UnfinishedRestore,
} from "../../components/backup/unfinished";
import { detached, kubectl } from "../../lib/kube/client";
import type { CronJob } from "../../lib/kube/objects";
import { runRequest } from "../jobs";
import { isRestoring, listPods } from "../orphans/pods";
import { withProgress } from "../output";

export const readRecord = (): Promise<UnfinishedRestore | undefined> => readUnfinishedRestore(kubectl);

export async function writeRecord(record: UnfinishedRestore): Promise<void> {
  const configMap = {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: recordName },
    data: { restore: JSON.stringify(record) },
  };
  const apply = ["apply", "--server-side", "--force-conflicts", "--filename=-"];
  await kubectl(apply, { ...detached, input: JSON.stringify(configMap) });
}

export async function deleteRecord(): Promise<void> {
  await kubectl(["delete", "configmap", recordName, "--ignore-not-found"], detached);
}

/** The Job of a killed command runs on. */
export const awaitInterruptedJob = (): Promise<void> =>
  withProgress("Waiting for the Job of the interrupted restore", async () => {
    while (isRestoring(await listPods())) await sleep(2000);
  });

/**
 * The unfinished restore, if this command repeats it and it has replaced the data. One that has not starts over, with a new backup
 * of the current data.
 */
export async function restoreToContinue(
  template: CronJob,
  record: UnfinishedRestore,
  request: Restore,
): Promise<Restore | undefined> {
  const { restore, asked } = record;
  const command = commandOf(request);
  if (command !== asked && command !== commandOf(restore)) return undefined;
  const output = await runRequest(template, { action: "progress", restore });
  return /^swapped$/m.test(output) ? restore : undefined;
}
