import { availableParallelism } from "node:os";
import { join } from "node:path";
import { messageOf } from "../../lib/error";
import { project } from "../../lib/paths";
import { duration } from "../../lib/progress";
import { run } from "../../lib/run";
import { destroy, down } from "../down";
import { lint } from "../lint";
import { clusterRuns } from "../node";
import { execute } from "./execute";
import { allFiles, type TestFile } from "./files";
import { fixtures } from "./fixtures";
import { levels } from "./levels";
import { printPreviewCost, timedAfter } from "./preview-cost";
import { type Result, summarize } from "./report";
import { currentCommit, readResults, resultsTable, writeResults } from "./results";
import { byFixture } from "./select";

/**
 * Runs files on their fixtures, and records each result at once. It continues after a failure. The exit code is 1 unless every
 * file ran and passed.
 *
 * @param minutes after which no further file starts
 */
export async function runFiles(files: TestFile[], minutes = Infinity, table = resultsTable): Promise<void> {
  const start = Date.now();
  const isLate = (): boolean => Date.now() > start + minutes * 60_000;
  // Other users get a failure for each test that lacks one of these packages.
  if (process.getuid?.() === 0)
    await run("sh", [join(project, "lib", "prerequisites.sh"), "tests"], { inherit: true });
  const wasRunning = clusterRuns();
  const record = await recorder(table);
  const results = new Map<TestFile, Result>();
  const runGroup = async (group: TestFile[], env: Record<string, string>): Promise<void> => {
    await inTurn(group, async (file) => {
      if (isLate()) return;
      const result = await runFile(file, env);
      results.set(file, result);
      record(file, result);
    });
    if (group.some(({ name }) => name === timedAfter)) await printPreviewCost(env);
    if (group.some((file) => file.spoils && results.has(file))) await destroy();
  };
  for (const group of byFixture(files)) {
    if (isLate()) break;
    const { needs } = group[0]!;
    await fixtures[needs]((env) => runGroup(group, env)).catch((error: unknown) => {
      console.log(`✖ the fixture ${needs} failed: ${messageOf(error)}`);
      process.exitCode = 1;
    });
  }
  if (!wasRunning && clusterRuns()) await down();
  console.log(["", ...summarize(files, results), `total, with fixtures: ${duration(start)}`].join("\n"));
  if (files.some((file) => !results.get(file)?.passed)) process.exitCode = 1;
}

/** Starts the files in order: those of parallel levels one per core, and each other one alone. */
async function inTurn(files: TestFile[], work: (file: TestFile) => Promise<void>): Promise<void> {
  const running = new Set<Promise<unknown>>();
  for (const file of files) {
    const { parallel } = levels[file.level];
    while (running.size >= (parallel ? availableParallelism() : 1)) await Promise.race(running);
    const job: Promise<unknown> = work(file).then(() => running.delete(job));
    running.add(job);
    if (!parallel) await job;
  }
  await Promise.all(running);
}

async function runFile(file: TestFile, env: Record<string, string>): Promise<Result> {
  const start = Date.now();
  const outcome = file.level === "lint" ? { passed: (await lint()).length === 0 } : await execute(file, env);
  return { ...outcome, milliseconds: Date.now() - start };
}

async function recorder(table: string): Promise<(file: TestFile, result: Result) => void> {
  const commit = await currentCommit();
  const names = allFiles().map(({ name }) => name);
  return ({ name }, { passed, milliseconds }) => {
    const date = new Date().toISOString().replace(/\.\d+/, "");
    const last = { commit, date, passed, seconds: Math.ceil(milliseconds / 1000) };
    writeResults(names, readResults(table).set(name, last), table);
  };
}
