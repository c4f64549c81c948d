import { KubeError } from "../../lib/kube/error";
import type { Check, Finding, Input, Inputs } from "./check";

/** The inputs that a caller can provide. Each is called only if a check asks for it. */
export type Sources = { [Name in Input]?: () => Inputs[Name] | Promise<Inputs[Name]> };

export type Identified = Finding & { id: string };

export interface NotRun {
  id: string;
  reason: string;
  /** Whether the cluster failed to answer, as opposed to an input that the caller lacks. */
  hasFailed: boolean;
}

export interface Report {
  findings: Identified[];
  /** Those of the checks that only advise. */
  advice: Identified[];
  notRun: NotRun[];
}

/** `genestack check` names a file in it. The program writes its Report there. */
export const reportVariable = "GENESTACK_CHECK_REPORT";

/** How the program refuses an update for the findings of its Report. */
export const failsChecks = "the update fails its checks";

const programInputs: readonly Input[] = ["rendered", "isTransformed", "recorded"];

/** Runs all checks at once. The report has their order. */
export async function runChecks<Spec>(checks: Check<Spec>[], sources: Sources, spec: Spec): Promise<Report> {
  const applying = checks.filter(({ applies }) => applies?.(spec) ?? true);
  const outcomes = await Promise.all(applying.map((check) => runCheck(check, sources, spec)));
  const report: Report = { findings: [], advice: [], notRun: [] };
  for (const [index, { id, isAdvice }] of applying.entries()) {
    const outcome = outcomes[index]!;
    if (Array.isArray(outcome))
      report[isAdvice ? "advice" : "findings"].push(...outcome.map((finding) => ({ id, ...finding })));
    else report.notRun.push(outcome);
  }
  return report;
}

async function runCheck<Spec>(check: Check<Spec>, sources: Sources, spec: Spec): Promise<Finding[] | NotRun> {
  const { id, needs, uses = [] } = check;
  const missing = needs.filter((name) => !sources[name]);
  if (missing.length > 0) {
    const needsCluster = missing.some((name) => !programInputs.includes(name));
    const reason = needsCluster ? "there is no cluster" : "only a preview has the rendered objects";
    return { id, reason, hasFailed: false };
  }
  try {
    const inputs = await Promise.all(
      [...needs, ...uses].map(async (name) => [name, await sources[name]?.()]),
    );
    return await check.run(Object.fromEntries(inputs) as Inputs, spec);
  } catch (error) {
    if (!(error instanceof KubeError)) throw error;
    return { id, reason: error.message.split("\n")[0]!, hasFailed: true };
  }
}

export const textOfFinding = ({ id, what, remedy }: Identified): string =>
  `[${id}] ${what}\n  fix: ${remedy}`;

/** A list, which begins on a new line. */
export const textOfFindings = (findings: Identified[]): string =>
  findings.map((finding) => `\n  - ${textOfFinding(finding).replaceAll("\n", "\n  ")}`).join("");

/** One line for each reason. */
export function textOfNotRun(notRun: NotRun[]): string {
  const reasons = [...new Set(notRun.map(({ reason }) => reason))];
  const idsWith = (reason: string): string[] =>
    notRun.filter((one) => one.reason === reason).map(({ id }) => id);
  return reasons
    .map((reason) => `these checks did not run: ${idsWith(reason).join(", ")} (${reason})`)
    .join("\n");
}
