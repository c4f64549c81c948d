import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failsChecks, type Report, reportVariable } from "../components/live/run-checks";
import { UserError } from "../lib/error";
import { dryRun } from "./dry-run";
import { stackFolder } from "./stack";

/**
 * The checks that the program runs. Throws whatever else makes it refuse the stack.
 *
 * @returns undefined without Pulumi, the stack or its passphrase
 */
export async function checksOfPreview(stack: string): Promise<Report | undefined> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-check-"));
  const file = join(folder, "report.json");
  try {
    const env = { [reportVariable]: file };
    const outcome = await dryRun({ folder: stackFolder(), name: stack, env }).catch(() => undefined);
    if (outcome?.isRefused && !outcome.failure?.includes(failsChecks))
      throw new UserError(`stack "${stack}" fails its preview`, { why: outcome.failure });
    return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Report) : undefined;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
