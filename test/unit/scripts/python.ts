import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { scriptFiles } from "../../../components/service/script-files";
import { attempt, type RunResult } from "../../../lib/run";

/** All scripts side by side, as pods have them in /programs. */
export const programs = mkdtempSync(join(tmpdir(), "genestack-scripts-"));
for (const file of scriptFiles) copyFileSync(file, join(programs, basename(file)));
process.on("exit", () => rmSync(programs, { recursive: true }));

const missing = ["python3", "openssl", "gpg"].filter((command) => spawnSync(command, ["--version"]).error);

/** Why tests of Python programs are skipped, on a machine that `make up` has not prepared yet. */
export const skip = missing.length > 0 ? `${missing.join(" and ")} not installed` : false;

/** Runs Python with nothing but its standard library and the modules of test/fixtures/python. */
export const python = (args: string[], env: Record<string, string> = {}): Promise<RunResult> =>
  attempt("python3", args, {
    env: {
      PYTHONPATH: resolve(__dirname, "../../fixtures/python"),
      PYTHONDONTWRITEBYTECODE: "1",
      ...env,
    },
  });
