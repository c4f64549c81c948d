import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";

/** The Pulumi project whose stack files the tests of this process use. */
export let stackFolder = project;

/**
 * Makes this process use a copy of the project's stack files, which tests may edit. A second call discards the edits. The copy is
 * inside the checkout, so that Pulumi records the commit, and outside .genestack, which some tests destroy.
 */
export function copyStackFiles(): void {
  if (stackFolder === project) {
    const parent = join(project, ".genestack.tests");
    mkdirSync(parent, { recursive: true });
    stackFolder = mkdtempSync(join(parent, "stack-"));
    for (const name of ["package.json", "tsconfig.json", "node_modules", "index.ts"])
      symlinkSync(join(project, name), join(stackFolder, name));
    process.once("exit", () => rmSync(stackFolder, { recursive: true }));
  }
  for (const name of ["Pulumi.yaml", "Pulumi.aio.yaml", "Pulumi.base.yaml"])
    cpSync(join(project, name), join(stackFolder, name));
}
