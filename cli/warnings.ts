import { unfinishedRestore } from "../components/checks/backups";
import type { Check } from "../components/live/check";
import { runChecks, textOfFinding } from "../components/live/run-checks";
import { liveCloud } from "../components/live/facts";
import { kubectl, type Kubectl } from "../lib/kube/client";

/** Says nothing where the cluster cannot be read: the command reports that itself, if it needs the cluster. */
export async function warnOf(checks: Check[], client: Kubectl = kubectl): Promise<void> {
  const impatient: Kubectl = (args) => client(args, { timeout: 5 });
  const { findings, advice } = await runChecks(checks, liveCloud(impatient), undefined);
  for (const finding of [...findings, ...advice]) console.error(`warning: ${textOfFinding(finding)}`);
}

export const warnOfUnfinishedRestore = (): Promise<void> => warnOf([unfinishedRestore]);
