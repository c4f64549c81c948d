import { existsSync, statfsSync } from "node:fs";
import { dirname, join } from "node:path";
import { UserError } from "../lib/error";
import { cache, project } from "../lib/paths";
import { attempt } from "../lib/run";
import { goPrograms } from "./go-programs";
import { builtPath } from "./tools/go";

/** A requirement that the machine does not meet. */
export interface Problem {
  what: string;
  remedy: string;
}

/** Reports all problems at once. */
export function refuseMachine(problems: Problem[]): void {
  if (problems.length === 0) return;
  throw new UserError("this machine does not meet the requirements", {
    why: problems.map(({ what, remedy }) => `\n  - ${what}; ${remedy}`).join(""),
  });
}

/**
 * Why this machine cannot build programs and images.
 *
 * @param isBuilt whether the Go programs are in the cache, so that no module proxy is needed
 */
export async function buildProblems(
  isBuilt = existsSync(builtPath(goPrograms.mariadbOperator)),
): Promise<Problem[]> {
  return [...system(), ...(await go(isBuilt)), ...freeDisk(cache, existsSync(cache) ? 2 : 12)];
}

function system(): Problem[] {
  const problems: Problem[] = [];
  if (process.platform !== "linux" || process.arch !== "x64")
    problems.push({
      what: `this is ${process.platform} on ${process.arch}`,
      remedy: "use Debian 12 on x86-64",
    });
  if (!existsSync("/usr/bin/apt-get"))
    problems.push({
      what: "apt is not installed",
      remedy: "use Debian 12, or run Pulumi directly against your own cluster",
    });
  return problems;
}

async function go(isBuilt: boolean): Promise<Problem[]> {
  const remedy = "install Go 1.26 or newer: https://go.dev/dl";
  const found = await attempt("go", ["env", "GOVERSION"]).catch(() => undefined);
  if (!found) return [{ what: "go is not on PATH", remedy }];
  const minor = Number(/^go1\.(\d+)/.exec(found.stdout)?.[1]);
  if (minor < 26) return [{ what: `Go is ${found.stdout.trim()}`, remedy }];
  return isBuilt ? [] : goProxy();
}

/** Asks for the smallest of the modules that are about to be built. */
async function goProxy(): Promise<Problem[]> {
  const probe = await attempt("go", ["mod", "download", "github.com/munnerz/goautoneg"], {
    cwd: join(project, "images/go/helm"),
    timeout: 60,
  });
  if (probe.code === 0) return [];
  const said = probe.stderr.trim().split("\n").pop();
  return [
    {
      what: `the Go module proxy does not respond (${said})`,
      remedy: "check the network and GOPROXY (go env GOPROXY)",
    },
  ];
}

export function freeDisk(folder: string, gibibytes: number): Problem[] {
  const path = existing(folder);
  const { bavail, bsize } = statfsSync(path);
  const free = (bavail * bsize) / 2 ** 30;
  if (free >= gibibytes) return [];
  const what = `${free.toFixed(1)} GiB of disk are free at ${path}, ${gibibytes} are needed`;
  return [{ what, remedy: "free some disk space" }];
}

/** The path, or the nearest folder above it that exists. */
const existing = (path: string): string => (existsSync(path) ? path : existing(dirname(path)));
