import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../../lib/paths";
import { processId } from "../../../lib/process-id";
import { eventually } from "../../support/cloud";
import { folder } from "./stubs";

/** Runs a restore on a terminal, closes that once it shows `text`, and waits until the command has ended. */
export async function restoreAndHangUp(text: string): Promise<void> {
  const command = `echo $$ >pid; exec '${project}/cli/genestack' restore latest --yes`;
  const terminal = spawn("script", ["--quiet", "--command", command, "/dev/null"], { cwd: folder });
  terminal.stdout.on("data", (chunk) => String(chunk).includes(text) && terminal.kill("SIGKILL"));
  assert.deepEqual(await once(terminal, "close"), [null, "SIGKILL"]);
  const pid = Number(readFileSync(join(folder, "pid"), "utf8"));
  await eventually("the command ends", 60, async () => !processId(pid));
}
