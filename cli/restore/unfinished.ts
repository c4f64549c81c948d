import { setTimeout as sleep } from "node:timers/promises";
import { type Restore, restoreName } from "../../components/backup/restore";
import {
  commandOf,
  readUnfinishedRestore,
  recordName,
  unfinishedProblem,
  type UnfinishedRestore,
} from "../../components/backup/unfinished";
import { kubectlWith } from "../../lib/kubectl";
import type { CronJob } from "../jobs";
import { detached, kubectl } from "../kubectl";
import { isRestoring, listPods } from "../orphans/pods";
import { withProgress } from "../output";
import { runScripts } from "./template";

export const readRecord = (): Promise<UnfinishedRestore | undefined> =>
  readUnfinishedRestore(kubectlWith([], 30));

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

/** Says nothing where the cluster cannot be read: the command reports that itself, if it needs the cluster. */
export async function warnOfUnfinishedRestore(): Promise<void> {
  const record = await readUnfinishedRestore(kubectlWith()).catch(() => undefined);
  if (!record) return;
  const { what, remedy } = unfinishedProblem(record);
  console.error(`warning: ${what}\n  fix: ${remedy}`);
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
  const output = await runScripts(template, ["restore-state.sh", "swapped", restoreName(restore)]);
  return /^swapped$/m.test(output) ? restore : undefined;
}
