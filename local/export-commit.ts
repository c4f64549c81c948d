import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lib/paths";
import { run } from "../lib/run";

/** Writes the program of a commit to a folder, with this checkout's packages and operator charts. */
export async function exportCommit(commit: string, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await run("sh", ["-c", 'git archive "$1" | tar -x -C "$2"', "sh", commit, folder], { cwd: project });
  for (const made of ["node_modules", "charts/vendor"]) symlinkSync(join(project, made), join(folder, made));
}
