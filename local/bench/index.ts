import { cpus, loadavg, totalmem } from "node:os";
import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { withEmptyCluster } from "../empty-cluster";
import { test } from "../test";
import { measureIdle } from "./aio";
import { measureNeighbors } from "./apis";
import { measureBackup } from "./backup";
import { measureBase } from "./base";
import { type Figures, timer } from "./figures";
import { measureFirstStart } from "./first-start";
import { measureLimits } from "./limits";
import { measureRestore } from "./restore";
import { measureScale } from "./scale";
import { measureServices } from "./services";
import { measureSizes } from "./sizes";
import { measureUpdates } from "./updates";

/** What is measured on `aio` after its first start, in order. */
const onCloud = {
  idle: measureIdle,
  neighbors: measureNeighbors,
  restore: measureRestore,
  backup: measureBackup,
};
const usualParts = ["start", ...Object.keys(onCloud), "updates", "sizes", "test"];
const parts = [...usualParts, "limits", "scale"];

/** The tests on `aio` that note durations. */
const timedTests = ["e2e/3-changes", "drills/8-servers", "drills/8-forecast"];

/**
 * Prints what the main jobs of a footprint take on this machine, on a cluster that starts from nothing.
 *
 * @param services further ones, of which it tells what they take instead
 * @param only parts of the benchmark of `aio`. Default: all but `limits` and `scale`.
 */
export async function bench(stack: string, services: string[] = [], only = usualParts): Promise<void> {
  for (const part of only)
    if (!parts.includes(part))
      throw new UserError(`unknown benchmark "${part}"${didYouMean(part, parts)}`, {
        remedy: `ONLY takes any of ${parts.join(", ")}`,
      });
  const machine = `${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GiB`;
  const load = loadavg()[0]!.toFixed(1);
  const figures: Figures = [];
  try {
    if (services.length > 0) await withEmptyCluster(() => measureServices(figures, services));
    else if (stack === "base") await measureBase(figures);
    else await measureAio(figures, only);
    if (only.includes("scale")) await withEmptyCluster(() => measureScale(figures));
  } finally {
    console.log(`\n${machine}, load ${load} before`);
    for (const [what, figure] of figures) console.log(`${what.padEnd(56)}${figure}`);
  }
}

async function measureAio(figures: Figures, only: string[]): Promise<void> {
  if (only.some((part) => part === "start" || part in onCloud))
    await withEmptyCluster(async () => {
      const env = await measureFirstStart(figures);
      for (const [part, measure] of Object.entries(onCloud))
        if (only.includes(part)) await measure(figures, env);
    });
  if (only.includes("updates")) await measureUpdates(figures);
  if (only.includes("sizes")) await measureSizes(figures);
  if (only.includes("test"))
    await withEmptyCluster(() =>
      timer(figures)("make test", () => run(".ci/run", [], { cwd: project, inherit: true })),
    );
  if (only.includes("limits")) await measureLimits(figures, () => test({ patterns: timedTests }));
}
