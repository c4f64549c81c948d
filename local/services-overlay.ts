import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { state } from "../lib/paths";

/** A folder for GENESTACK_OVERLAY, by which both stacks have these services. */
export function servicesOverlay(services: string[], settings: object = {}): string {
  const folder = join(state, "overlay");
  mkdirSync(folder, { recursive: true });
  for (const stack of ["aio", "base"])
    writeFileSync(
      join(folder, `Pulumi.${stack}.yaml`),
      JSON.stringify({ config: { "genestack:services": services, ...settings } }),
    );
  return folder;
}
