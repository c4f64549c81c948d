import { cpSync, rmSync } from "node:fs";
import { extname, join } from "node:path";
import { messageOf } from "../lib/error";
import { project } from "../lib/paths";
import { run } from "../lib/run";
import { vendorCharts } from "./charts";

/*
 * Fills dist, which is what a package has of the project: its program as JavaScript with types, the policy pack, the
 * charts, and all else as it lies here. npm runs this when it packs, or installs from git, and not when it installs a
 * checkout's packages, or when npx links the checkout.
 */

const folders = ["charts", "cli", "components", "images", "lib", "policy", "releases", "settings"];

/** Declarations that are written by hand or by programs: the compiler makes none of them. */
const isCompiled = (file: string) => extname(file) === ".ts" && !file.endsWith(".d.ts");

async function fill(dist: string): Promise<void> {
  rmSync(dist, { recursive: true, force: true });
  await vendorCharts();
  await run(join(project, "node_modules/.bin/tsc"), ["--project", join(project, "tsconfig.package.json")]);
  for (const folder of folders)
    cpSync(join(project, folder), join(dist, folder), {
      recursive: true,
      filter: (file) => !isCompiled(file),
    });
}

fill(join(project, "dist")).catch((error: unknown) => {
  console.error(`error: ${messageOf(error)}`);
  process.exitCode = 1;
});
