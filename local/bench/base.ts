import { withEmptyCluster } from "../empty-cluster";
import { test } from "../test";
import { deploySmallBase } from "../test/fixtures";
import { drillResults, drillTable } from "./drills";
import { type Figures, memory, timer } from "./figures";
import { measureLimits } from "./limits";

/** `base` with three services on three empty nodes, and its outages in the scenario `ha`. */
export async function measureBase(figures: Figures): Promise<void> {
  await withEmptyCluster(async () => {
    const env = await timer(figures)("make up STACK=base, with three services", deploySmallBase);
    figures.push(...(await memory(env)));
  });
  const results = await drillResults.during(() => measureLimits(figures, () => test({ scenario: "ha" })));
  console.log(`\n${drillTable(results).join("\n")}`);
}
