import { cpus, loadavg, totalmem } from "node:os";
import { withEmptyCluster } from "../empty-cluster";
import { measureAio } from "./aio";
import { measureBase } from "./base";
import type { Figures } from "./figures";
import { measureServices } from "./services";

/**
 * Prints what the main jobs of a footprint take on this machine, on a cluster that starts from nothing.
 *
 * @param services further ones, of which it tells what they take instead
 */
export async function bench(stack: string, services: string[] = []): Promise<void> {
  const machine = `${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GiB`;
  const load = loadavg()[0]!.toFixed(1);
  const figures: Figures = [];
  await withEmptyCluster(async () => {
    try {
      if (services.length > 0) await measureServices(figures, services);
      else await (stack === "base" ? measureBase(figures) : measureAio(figures));
    } finally {
      console.log(`\n${machine}, load ${load} before`);
      for (const [what, figure] of figures) console.log(`${what.padEnd(56)}${figure}`);
    }
  });
}
