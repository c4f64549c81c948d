import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/* The committed table with the last result of each test file. */

export interface LastResult {
  /** Ends in `+` if the checkout had uncommitted changes. */
  commit: string;
  /** When the run ended, in ISO 8601. */
  date: string;
  passed: boolean;
  seconds: number;
}

/** By file name. A file that has never run has no entry. */
export type Results = Map<string, LastResult>;

export const resultsTable = join(project, "test", "results.tsv");

export function readResults(table = resultsTable): Results {
  const rows = readFileSync(table, "utf8")
    .split("\n")
    .map((line) => line.split("\t"));
  return new Map(
    rows
      .filter(([, , , result]) => result === "passed" || result === "failed")
      .map(([name, commit, date, result, seconds]) => [
        name!,
        { commit: commit!, date: date!, passed: result === "passed", seconds: Number(seconds) },
      ]),
  );
}

/** Writes one row for each of these names. */
export function writeResults(names: string[], results: Results, table = resultsTable): void {
  const rows = [...names].sort().map((name) => {
    const last = results.get(name);
    if (!last) return [name, "-", "-", "not run", "-"];
    return [name, last.commit, last.date, last.passed ? "passed" : "failed", last.seconds];
  });
  const lines = [["file", "commit", "date", "result", "seconds"], ...rows].map(
    (row) => `${row.join("\t")}\n`,
  );
  writeFileSync(`${table}.new`, lines.join(""));
  renameSync(`${table}.new`, table);
}

/** The checkout's commit, as the table has it. */
export async function currentCommit(): Promise<string> {
  const git = (...args: string[]): Promise<string> => run("git", args, { cwd: project });
  const changes = await git("status", "--porcelain", "--", ".", `:!${resultsTable}`);
  return (await git("rev-parse", "--short=8", "HEAD")).trim() + (changes ? "+" : "");
}
