import { findingsOn, readCluster, textOf } from "../components/preflight";
import { footprintOf } from "../settings/footprints";
import type { JsonOption, StackOption } from "./command";
import { settingsOf } from "./images/stack";
import { paint, printJson, withProgress } from "./output";
import { chooseStack } from "./stack";

export async function check(options: StackOption & JsonOption): Promise<number> {
  const stack = await chooseStack(options.stack);
  const settings = await settingsOf(stack);
  const findings = await withProgress("Checking the cluster", async () =>
    findingsOn(await readCluster(settings), { settings, footprint: footprintOf(settings) }),
  );
  if (options.json) printJson({ stack, findings });
  else if (findings.length === 0)
    console.log(paint("green", `The cluster meets the requirements of stack "${stack}".`));
  else
    console.log(
      paint("red", `Unmet requirements of stack "${stack}": ${findings.length}`) + textOf(findings),
    );
  return findings.length === 0 ? 0 : 1;
}
