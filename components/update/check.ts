import { writeFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import type { Spec } from "../../settings/footprints";
import { checksFor } from "../checks";
import {
  failsChecks,
  type NotRun,
  reportVariable,
  runChecks,
  type Sources,
  textOfFinding,
  textOfFindings,
  textOfNotRun,
} from "../live/run-checks";

/**
 * Refuses an update with all reasons at once, and warns of what the cloud will lack.
 *
 * @param isPrepared false while resources that the cloud depends on may not exist yet
 */
export async function checkUpdate(spec: Spec, sources: Sources, isPrepared: boolean): Promise<void> {
  const report = await runChecks(checksFor(spec.settings), sources, spec);
  const reportFile = process.env[reportVariable];
  if (reportFile) writeFileSync(reportFile, JSON.stringify(report));
  const { findings, advice, notRun } = report;
  for (const finding of advice) void pulumi.log.warn(textOfFinding(finding));
  reportNotRun(notRun);
  const claims = await Promise.resolve(sources.claims?.()).catch(() => undefined);
  const isFirst = !claims?.length;
  const blocking = findings.filter(
    ({ blocks }) =>
      blocks === "every update" || (isPrepared && blocks === (isFirst ? "a first update" : "a later update")),
  );
  if (blocking.length > 0) throw new UserError(failsChecks, { why: textOfFindings(blocking) });
  // A cloud that runs has been told.
  const warnings = findings.filter(({ warnsAlways }) => isFirst || warnsAlways);
  if (warnings.length > 0) void pulumi.log.warn(`some requirements are not met: ${textOfFindings(warnings)}`);
}

/** A preview needs no cluster. An update of a cluster that has answered does not go on without its checks. */
function reportNotRun(notRun: NotRun[]): void {
  if (notRun.length === 0) return;
  const [text, hasFailed] = [textOfNotRun(notRun), notRun.some(({ hasFailed }) => hasFailed)];
  const isPreview = pulumi.runtime.isDryRun();
  if (hasFailed && !isPreview)
    throw new UserError(text, {
      remedy: "check the output of `kubectl get nodes`, and run the update again",
    });
  void (hasFailed || !isPreview ? pulumi.log.warn(text) : pulumi.log.info(text));
}
