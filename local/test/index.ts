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
import { standardSet } from "./levels";
import { readPasses } from "./passes";
import { type Result, summarize } from "./report";
import { byFixture, matching, ofLevels, partOf } from "./select";

/** `make test`: the files of these levels that match these patterns, or the standard set if there are neither. */
export function test(levels: string[], patterns: string[], minutes?: number): Promise<void> {
  if (levels.length === 0)
    return runFiles(matching(allFiles(), patterns.length > 0 ? patterns : standardSet), minutes);
  const files = ofLevels(allFiles(), levels);
  return runFiles(patterns.length > 0 ? matching(files, patterns) : files, minutes);
}

/** `make test-all`: every file that has not passed on this source yet. */
export async function testAll(part = "1/1", minutes?: number): Promise<void> {
  const files = partOf(allFiles(), part);
  const passes = await readPasses();
  const remaining = files.filter(({ name }) => !passes.names.includes(name));
  console.log(
    `${files.length - remaining.length} of ${files.length} files have already passed on this source.`,
  );
  await runFiles(remaining, minutes, passes.add);
}

/**
 * Continues after a failure. The exit code is 1 unless every file ran and passed.
 *
 * @param minutes after which no further file starts
 */
async function runFiles(
  files: TestFile[],
  minutes = Infinity,
  onPass?: (name: string) => void,
): Promise<void> {
  const start = Date.now();
  const isLate = (): boolean => Date.now() > start + minutes * 60_000;
  // Other users get a failure for each test that lacks one of these packages.
  if (process.getuid?.() === 0)
    await run("sh", [join(project, "lib", "prerequisites.sh"), "tests"], { inherit: true });
  const wasRunning = clusterRuns();
  const results = new Map<TestFile, Result>();
  const runGroup = async (group: TestFile[], env: Record<string, string>): Promise<void> => {
    for (const batch of batches(group)) {
      if (isLate()) return;
      const result = await runBatch(batch, env);
      for (const file of batch) {
        results.set(file, { ...result, milliseconds: result.milliseconds / batch.length });
        if (result.passed) onPass?.(file.name);
      }
      if (batch[0]!.spoils) await destroy();
    }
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

/** Unit tests run together. All others run one at a time, because they need both cores or share a cluster. */
function batches(group: TestFile[]): TestFile[][] {
  const unit = group.filter(({ level }) => level === "unit");
  return group.flatMap((file) => (file.level !== "unit" ? [[file]] : file === unit[0] ? [unit] : []));
}

async function runBatch(batch: TestFile[], env: Record<string, string>): Promise<Result> {
  const start = Date.now();
  const { name, level } = batch[0]!;
  console.log(`\n▶ ${batch.length === 1 ? name : level}`);
  const outcome = level === "lint" ? { passed: (await lint()).length === 0 } : await execute(batch, env);
  return { ...outcome, milliseconds: Date.now() - start };
}
