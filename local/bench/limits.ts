import type { Figures } from "./figures";
import { journal } from "./journal";

/* Limits in seconds depend on the machine, so a test only notes its durations, and the benchmark compares them. */

const durations = journal<{ what: string; seconds: number; limit: number }>("durations");

export const noteDuration = (what: string, seconds: number, limit: number): void =>
  durations.add({ what, seconds, limit });

/** Runs tests, and adds the durations that they note. */
export async function measureLimits(figures: Figures, runTests: () => Promise<void>): Promise<void> {
  for (const { what, seconds, limit } of await durations.during(runTests))
    figures.push([
      what,
      `${seconds.toFixed(1)} s, ${seconds > limit ? "ABOVE" : "within"} the limit of ${limit} s`,
    ]);
}
