import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { state } from "../lib/paths";
import { overlayFile } from "./environment";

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

/** A file for GENESTACK_OVERLAY with what `base` needs on the local cluster, these services, and more keys of other settings. */
export function baseOverlay(services: string[], settings: Record<string, object> = {}): string {
  const { config } = parse(readFileSync(overlayFile, "utf8")) as { config: Record<string, object> };
  for (const [key, values] of Object.entries(settings))
    config[`genestack:${key}`] = { ...config[`genestack:${key}`], ...values };
  const folder = join(state, "overlay");
  mkdirSync(folder, { recursive: true });
  const file = join(folder, "Pulumi.base.yaml");
  writeFileSync(file, stringify({ config: { ...config, "genestack:services": services } }));
  return file;
}
