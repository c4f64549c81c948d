import { checksFor } from "../components/checks";
import {
  type Report,
  runChecks,
  textOfFinding,
  textOfFindings,
  textOfNotRun,
} from "../components/live/run-checks";
import { liveCloud } from "../components/live/facts";
import { connectReader } from "../lib/kube/reader";
import { specOf } from "../settings/footprints";
import { checkTogether } from "../settings/together";
import { cephAccess } from "./check-ceph";
import { checksOfPreview } from "./check-preview";
import type { JsonOption, StackOption } from "./command";
import { settingsOf } from "./images/stack";
import { paint, printJson, withProgress } from "./output";
import { chooseStack } from "./stack";

export async function check(options: StackOption & JsonOption): Promise<number> {
  const stack = await chooseStack(options.stack);
  const report = await withProgress("Checking the cluster", async (): Promise<Report> => {
    const previewing = checksOfPreview(stack);
    previewing.catch(() => undefined);
    const spec = specOf(await settingsOf(stack));
    checkTogether(spec.settings, spec.footprint);
    const kubectl = connectReader();
    // One error for a cluster that does not answer, instead of one for each check.
    await kubectl(["get", "--raw=/version"], { timeout: 10 });
    const ofPreview = await previewing;
    const checks = [...(ofPreview ? [] : checksFor(spec.settings)), cephAccess];
    const own = await runChecks(checks, { ...liveCloud(kubectl), stack: () => stack }, spec);
    const all = <List extends keyof Report>(list: List) =>
      [...(ofPreview?.[list] ?? []), ...own[list]] as Report[List];
    return { findings: all("findings"), advice: all("advice"), notRun: all("notRun") };
  });
  if (options.json) printJson({ stack, ...report });
  else print(stack, report);
  return report.findings.length > 0 || report.notRun.some(({ hasFailed }) => hasFailed) ? 1 : 0;
}

function print(stack: string, { findings, advice, notRun }: Report): void {
  for (const finding of advice) console.error(`warning: ${textOfFinding(finding)}`);
  if (notRun.length > 0) console.error(textOfNotRun(notRun));
  if (findings.length > 0)
    console.log(
      paint("red", `Unmet requirements of stack "${stack}": ${findings.length}`) + textOfFindings(findings),
    );
  else if (!notRun.some(({ hasFailed }) => hasFailed))
    console.log(paint("green", `The cluster meets the requirements of stack "${stack}".`));
}
