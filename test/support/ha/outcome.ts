import assert from "node:assert/strict";
import { type DrillResult, drillResults } from "../../../local/bench/drills";
import { noteDuration } from "../../../local/bench/limits";

/** What a drill has shown, with what went wrong. */
export interface Outcome extends DrillResult {
  /** Distinct reasons of failed calls. */
  errors: string[];
  /** Those of the APIs alone, which have the longest way to what fails. */
  failedApiCalls: string[];
}

/** What holds after every drill. */
export function nothingIsLost({ lost }: Outcome): void {
  assert.deepEqual(lost, { writes: 0, publishes: 0 });
}

/** What holds after an act that is planned. */
export function nobodyNotices(outcome: Outcome): void {
  nothingIsLost(outcome);
  assert.deepEqual(outcome.failedApiCalls, []);
}

/** Notes the longest outage of the clients whose names match, with its limit in seconds. */
export function noteOutage(limit: number, { title, gaps }: Outcome, clients = /./): void {
  const matching = Object.entries(gaps).flatMap(([name, gap]) => (clients.test(name) ? gap : []));
  noteDuration(title, Math.max(...matching), limit);
}

/** Prints a line, and keeps it for `make bench STACK=base`. */
export function report({ errors, failedApiCalls, ...result }: Outcome): void {
  const { title, detected, gaps, failed, lost } = result;
  const cells = Object.keys(gaps).map(
    (name) => `${name} ${gaps[name]!.toFixed(1)} s (${failed[name]} failed)`,
  );
  const found = detected === undefined ? "" : `noticed after ${detected.toFixed(1)} s; `;
  console.log(
    `  ${title}: ${found}longest gaps: ${cells.join(", ")}; lost: ${lost.writes} writes, ${lost.publishes} publishes`,
  );
  for (const error of errors.slice(0, 10)) console.log(`    ${error}`);
  drillResults.add(result);
}
