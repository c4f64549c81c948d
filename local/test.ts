import { spawn } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, relative } from "node:path";
import { UserError } from "../components/error";
import { didYouMean } from "../components/nearest";
import { serviceNames } from "../settings/schema";
import { down } from "./down";
import { withEmptyCluster } from "./empty-cluster";
import { lint } from "./lint";
import { clusterRuns } from "./node";
import { project } from "./paths";
import { duration } from "./progress";
import { servicesOverlay } from "./services-overlay";
import { prepareTools, up } from "./up";

/** The levels in the order of their cost; what each needs is set up by `main job` before it. */
const levels = [
  "lint",
  "unit",
  // Before cheaper ones: where time is short, every service has been called.
  "services",
  "plugins",
  "golden",
  "catalogue",
  "conformance",
  "e2e",
  "clusters",
  "drills",
  "ha",
] as const;
type Level = (typeof levels)[number];

/** Seconds after which one file of a level hangs: no machine measured so far has needed half of them. */
const limits: Record<Level, number> = {
  lint: 1200,
  unit: 1800,
  services: 900,
  plugins: 1800,
  golden: 1200,
  // Among them the installation of the packages of five releases.
  catalogue: 2400,
  conformance: 1200,
  // Among them the building of the images that an upgrade needs.
  e2e: 2400,
  // Among them the building of the monitoring images.
  clusters: 5400,
  drills: 3600,
  ha: 7200,
};

/**
 * Runs the levels asked for, or all; goes on after a failure, reports it at the end and exits with 1.
 *
 * @param minutes after which nothing further begins, for machines that are lent for a time; what did not is named
 */
export async function test(asked: string[], minutes = Infinity): Promise<void> {
  for (const name of asked)
    if (!(levels as readonly string[]).includes(name))
      throw new UserError(`unknown test level "${name}"${didYouMean(name, levels)}`, {
        remedy: `one of ${levels.join(", ")}`,
      });
  const chosen = levels.filter((level) =>
    asked.length === 0 ? !["clusters", "drills", "ha"].includes(level) : asked.includes(level),
  );
  const report: string[] = [];
  let env: Record<string, string> = {};
  const ranBefore = clusterRuns();
  const end = Date.now() + minutes * 60_000;
  const isLate = () => Date.now() > end;
  for (const level of chosen) {
    const start = Date.now();
    if (isLate()) {
      report.push(`${level}: NOT RUN, the ${minutes} minutes were over`);
      continue;
    }
    if (!["lint", "unit", "catalogue"].includes(level) && !env.PATH) env = await prepareTools();
    if (["conformance", "e2e", "drills"].includes(level) && !report.some((line) => line.startsWith("up"))) {
      await up({ stack: "aio", cluster: "local" });
      report.push(`up: ${duration(start)}`);
    }
    if (level === "ha") {
      await up({ stack: "base", cluster: "local" });
      report.push(`up of base: ${duration(start)}`);
    }
    const { failed, late } = await (level === "services" && !isLate()
      ? runOnAllServices(env)
      : level === "clusters"
        ? withEmptyCluster(() => runFiles(level, env, isLate))
        : runFiles(level, env, isLate));
    const outcome = failed.length === 0 ? "passed" : `FAILED (${failed.join(", ")})`;
    report.push(`${level}: ${outcome}, ${duration(start)}`);
    if (late.length > 0) report.push(`${level}: NOT RUN for lack of time: ${late.join(", ")}`);
    if (failed.length > 0) process.exitCode = 1;
  }
  if (!ranBefore && clusterRuns()) await down();
  console.log(`\n${report.join("\n")}`);
}

/** On a cloud of its own: services that come and go leave their data behind. */
const runOnAllServices = (env: Record<string, string>): ReturnType<typeof runFiles> =>
  withEmptyCluster(async () => {
    const overlay = servicesOverlay(serviceNames);
    await up({ stack: "aio", cluster: "local", overlay });
    return runFiles("services", { ...env, GENESTACK_OVERLAY: overlay }, () => false);
  });

/** Unit tests run in one go; the files of every other level one after the other, for they share a machine. */
async function runFiles(
  level: Level,
  env: Record<string, string>,
  isLate: () => boolean,
): Promise<{ failed: string[]; late: string[] }> {
  if (level === "lint") return { failed: await lint(), late: [] };
  const files = testFiles(join(project, "test", level));
  if (level === "unit") return { failed: (await runGroup(level, files, env)) ? [] : ["see above"], late: [] };
  const failed: string[] = [];
  const late: string[] = [];
  for (const file of files) {
    const name = relative(project, file);
    if (isLate()) late.push(name);
    else if (!(await runGroup(level, [file], env))) failed.push(name);
  }
  return { failed, late };
}

function testFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".test.ts"))
    .sort()
    .map((name) => join(folder, name));
}

function runGroup(level: Level, files: string[], env: Record<string, string>): Promise<boolean> {
  const seconds = limits[level];
  // Node would leave one core idle, which is half of a small machine.
  const concurrency = `--test-concurrency=${availableParallelism()}`;
  // Connections to a node that was lost are closed by the kernel, in its own time.
  const exit = level === "ha" ? ["--test-force-exit"] : [];
  const args = ["--import", "tsx", "--test", concurrency, ...exit, "--test-reporter=spec", ...files];
  return new Promise((done) => {
    const child = spawn("node", args, {
      cwd: project,
      env: { ...process.env, ...env },
      stdio: "inherit",
      detached: true,
    });
    const timer = setTimeout(() => {
      console.log(`stopped after ${seconds} s: ${files.map((file) => relative(project, file)).join(", ")}`);
      process.kill(-child.pid!, "SIGKILL");
    }, seconds * 1000);
    child.on("close", (code) => {
      clearTimeout(timer);
      done(code === 0);
    });
  });
}
