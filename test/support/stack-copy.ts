import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";

/** The Pulumi project whose stack files the tests of this process use. */
export let stackFolder = project;

/** The stack file of the running `aio`, if the runner has not deployed the shipped one. */
const deployed = process.env.GENESTACK_TEST_STACK_FILE;
if (deployed) copyStackFiles();

/**
 * Makes this process use a copy of the project's stack files, which tests may edit. A second call discards the edits. The copy is
 * inside the checkout, so that Pulumi records the commit, and outside .genestack, which some tests destroy.
 */
export function copyStackFiles(): void {
  if (stackFolder === project) {
    const parent = join(project, ".genestack.tests");
    mkdirSync(parent, { recursive: true });
    stackFolder = mkdtempSync(join(parent, "stack-"));
    for (const name of ["package.json", "tsconfig.json", "node_modules", "lib", "index.ts"])
      symlinkSync(join(project, name), join(stackFolder, name));
    process.once("exit", () => rmSync(stackFolder, { recursive: true }));
  }
  for (const name of ["Pulumi.yaml", "Pulumi.aio.yaml", "Pulumi.base.yaml"])
    cpSync(join(project, name), join(stackFolder, name));
  if (deployed) cpSync(deployed, join(stackFolder, "Pulumi.aio.yaml"));
}
