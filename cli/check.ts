import { readCluster } from "../components/preflight/cluster";
import { textOf } from "../components/preflight/finding";
import { findingsOn } from "../components/preflight/requirements";
import { footprintOf } from "../settings/footprints";
import { cephFindings } from "./check-ceph";
import type { JsonOption, StackOption } from "./command";
import { settingsOf } from "./images/stack";
import { paint, printJson, withProgress } from "./output";
import { chooseStack } from "./stack";

export async function check(options: StackOption & JsonOption): Promise<number> {
  const stack = await chooseStack(options.stack);
  const settings = await settingsOf(stack);
  const findings = await withProgress("Checking the cluster", async () => {
    const cluster = await readCluster(settings);
    const found = await findingsOn(cluster, { settings, footprint: footprintOf(settings) }, undefined, stack);
    // The pod that tests Ceph cannot start without the keyrings.
    return cluster.ceph?.length ? found : [...found, ...(await cephFindings(settings))];
  });
  if (options.json) printJson({ stack, findings });
  else if (findings.length === 0)
    console.log(paint("green", `The cluster meets the requirements of stack "${stack}".`));
  else
    console.log(
      paint("red", `Unmet requirements of stack "${stack}": ${findings.length}`) + textOf(findings),
    );
  return findings.length === 0 ? 0 : 1;
}
