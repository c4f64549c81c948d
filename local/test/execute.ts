import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../../lib/paths";
import type { TestFile } from "./files";
import { levels } from "./levels";
import { errorsIn, type Outcome } from "./report";
import { unlistedSkips } from "./skips";

/** Runs a test file in a process group of its own. It passes if every test in it ran and passed. */
export async function execute(file: TestFile, env: Record<string, string>): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-test-"));
  const report = join(folder, "report.tap");
  try {
    const succeeded = await spawnTests(file, env, report);
    const tap = existsSync(report) ? readFileSync(report, "utf8") : "";
    if (!succeeded) return { passed: false, errors: errorsIn(tap) };
    const errors = unlistedSkips(tap).map((skip) => `not listed in local/test/skips.ts: ${skip}`);
    if (!/^# tests [1-9]/m.test(tap)) errors.push(`${file.name} has no test, or exited before its last one`);
    return { passed: errors.length === 0, errors };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function spawnTests(file: TestFile, env: Record<string, string>, report: string): Promise<boolean> {
  const { name, level, timeout } = file;
  const options = [
    // The kernel takes its time to close connections to a lost node. Elsewhere, --test would only cost a second process.
    ...(level === "ha" ? ["--test", "--test-force-exit"] : []),
    "--test-reporter=spec",
    "--test-reporter-destination=stdout",
    "--test-reporter=tap",
    `--test-reporter-destination=${report}`,
  ];
  // The output of parallel files is held back, so that it does not interleave.
  const log = levels[level].parallel ? `${report}.log` : undefined;
  const output = log ? openSync(log, "w") : "inherit";
  if (!log) console.log(`\n▶ ${name}`);
  const child = spawn("node", ["--import", "tsx", ...options, name], {
    cwd: project,
    env: { ...process.env, ...env },
    stdio: ["ignore", output, output],
    detached: true,
  });
  if (output !== "inherit") closeSync(output);
  // Ctrl-C does not reach another process group.
  const stop = (): void => void process.kill(-child.pid!, "SIGKILL");
  process.once("exit", stop);
  const timer = setTimeout(() => {
    console.log(`✖ ${name} was stopped after ${timeout} s`);
    stop();
  }, timeout * 1000);
  const [code] = (await once(child, "close")) as [number | null];
  clearTimeout(timer);
  process.off("exit", stop);
  if (log) console.log(`\n▶ ${name}\n${readFileSync(log, "utf8").trimEnd()}`);
  return code === 0;
}
