import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const components = dirname(__dirname);

/** The files in the `scripts` folders of all components. Pods mount them side by side, so their names are unique. */
export const scriptFiles = readdirSync(components, { recursive: true, encoding: "utf8" })
  .filter((path) => basename(dirname(path)) === "scripts" && basename(path) !== "__pycache__")
  .map((path) => join(components, path));

const paths = new Map(scriptFiles.map((path) => [basename(path), path]));

export const scriptNames = [...paths.keys()].sort();

export const hasScript = (name: string): boolean => paths.has(name);

export function scriptPath(name: string): string {
  const path = paths.get(name);
  if (path === undefined) throw new Error(`no scripts folder below ${components} has ${name}`);
  return path;
}
