import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { blockWith } from "./manual";

/** Packs a fresh clone of the last commit with the manual's commands, and installs the package in an empty folder. */
export async function installPackage(folder: string): Promise<void> {
  const clone = mkdtempSync(join(tmpdir(), "genestack-pack-"));
  try {
    await run("git", ["clone", "--quiet", project, clone]);
    const commands = blockWith("docs/develop/own-program.md", "npm pack");
    await run("sh", ["-ec", commands], { cwd: clone, timeout: 900 });
    const packed = readdirSync(clone).find((file) => file.endsWith(".tgz"))!;
    writeFileSync(join(folder, "package.json"), "{}");
    await run("npm", ["install", "--no-audit", "--no-fund", join(clone, packed), "typescript@5"], {
      cwd: folder,
      timeout: 600,
    });
  } finally {
    rmSync(clone, { recursive: true, force: true });
  }
}
