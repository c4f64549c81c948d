import assert from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failsChecks } from "../../components/live/run-checks";
import { project } from "../../lib/paths";
import { attempt, type RunResult } from "../../lib/run";

/** The IDs of the findings for which Pulumi's output says that the program refuses the stack. */
export function refusingChecks({ stdout }: RunResult): string[] {
  const [, refusal = ""] = stdout.split(failsChecks);
  return [...new Set([...refusal.matchAll(/- \[([a-z-]+)\] /g)].map(([, id]) => id))];
}

/** `genestack check` must name every check that has made a Pulumi command refuse this stack file. */
export async function assertCheckAgrees(result: RunResult, stackFile: string, stack: string): Promise<void> {
  const refusing = refusingChecks(result);
  if (refusing.length === 0) return;
  const folder = mkdtempSync(join(tmpdir(), "genestack-check-"));
  try {
    for (const name of ["Pulumi.yaml", "package.json", "node_modules", "lib", "index.ts"])
      symlinkSync(join(project, name), join(folder, name));
    cpSync(stackFile, join(folder, `Pulumi.${stack}.yaml`));
    const { stdout, stderr } = await attempt("genestack", ["check", `--stack=${stack}`], { cwd: folder });
    const missing = refusing.filter((id) => !(stdout + stderr).includes(`[${id}]`));
    assert.deepEqual(missing, [], `genestack check lacks findings of the update:\n${stdout}${stderr}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
