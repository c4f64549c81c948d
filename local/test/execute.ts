import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../../lib/paths";
import type { TestFile } from "./files";
import { errorsIn, type Outcome } from "./report";
import { unlistedSkips } from "./skips";

/** Runs test files in one process group. They pass if every test in them ran and passed. */
export async function execute(files: TestFile[], env: Record<string, string>): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-test-"));
  const report = join(folder, "report.tap");
  try {
    if (!(await spawnTests(files, env, report)))
      return { passed: false, errors: existsSync(report) ? errorsIn(readFileSync(report, "utf8")) : [] };
    const skips = unlistedSkips(readFileSync(report, "utf8"));
    for (const skip of skips) console.log(`✖ not listed in local/test/skips.ts: ${skip}`);
    return { passed: skips.length === 0 };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function spawnTests(files: TestFile[], env: Record<string, string>, report: string): Promise<boolean> {
  const { level, timeout } = files[0]!;
  const options = [
    // Node would leave one core idle, which is half of a small machine.
    `--test-concurrency=${availableParallelism()}`,
    // The kernel takes its time to close connections to a lost node.
    ...(level === "ha" ? ["--test-force-exit"] : []),
    "--test-reporter=spec",
    "--test-reporter-destination=stdout",
    "--test-reporter=tap",
    `--test-reporter-destination=${report}`,
  ];
  const child = spawn("node", ["--import", "tsx", "--test", ...options, ...files.map(({ name }) => name)], {
    cwd: project,
    env: { ...process.env, ...env },
    stdio: "inherit",
    detached: true,
  });
  // Ctrl-C does not reach another process group.
  const stop = (): void => void process.kill(-child.pid!, "SIGKILL");
  process.once("exit", stop);
  const timer = setTimeout(() => {
    console.log(`✖ stopped after ${timeout} s`);
    stop();
  }, timeout * 1000);
  const [code] = (await once(child, "close")) as [number | null];
  clearTimeout(timer);
  process.off("exit", stop);
  return code === 0;
}
