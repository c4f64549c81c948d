import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Report, reportVariable } from "../components/live/run-checks";
import { UserError } from "../lib/error";
import { attempt } from "../lib/run";
import { errorsIn } from "./plan/preview";
import { stackFolder } from "./stack";

/** The checks of a preview, which is stopped after them. Undefined without Pulumi, the stack or its passphrase. */
export async function checksOfPreview(stack: string): Promise<Report | undefined> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-check-"));
  const file = join(folder, "report.json");
  try {
    const args = ["preview", "--stack", stack, "--non-interactive", "--json"];
    const options = { cwd: stackFolder(), env: { [reportVariable]: file } };
    const result = await attempt("pulumi", args, options).catch(() => undefined);
    if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as Report;
    const why = errorsIn(result?.stdout ?? "");
    if (why) throw new UserError(`stack "${stack}" fails its preview`, { why });
    return undefined;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
