import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/** Packs the project as npm would publish it, and installs that in an empty folder. */
export async function installPackage(folder: string): Promise<void> {
  const packed = await run("npm", ["pack", "--json", "--pack-destination", folder], {
    ...{ cwd: project, timeout: 600 },
  });
  const [{ filename }] = JSON.parse(packed) as [{ filename: string }];
  writeFileSync(join(folder, "package.json"), "{}");
  await run("npm", ["install", "--no-audit", "--no-fund", `./${filename}`, "typescript@5"], {
    ...{ cwd: folder, timeout: 600 },
  });
}
