import { statSync } from "node:fs";
import { join } from "node:path";
import { project, state } from "../../lib/paths";
import { childrenOf } from "../../lib/process-id";
import { attempt } from "../../lib/run";
import { textOf } from "../../lib/text";
import { down } from "../down";
import { stateBackend } from "../environment";
import { up } from "../up";
import { diskOf, type Figures, memory, mib, stackResources, succeed, timer } from "./figures";

const local = { stack: "aio", cluster: "local" } as const;

/** Commands that change nothing, on the running `aio`, and its sizes. */
export async function measureIdle(figures: Figures, env: Record<string, string>): Promise<void> {
  const time = timer(figures);
  await time("make up, nothing to change", () => up(local));
  const pulumi = (...args: string[]) =>
    succeed(attempt("pulumi", [...args, "--non-interactive"], { cwd: project, env }));
  const peak = peakMemory();
  await time("pulumi up --stack aio, nothing to change", () =>
    pulumi("up", "--stack", "aio", "--yes", "--skip-preview"),
  );
  figures.push(["peak memory of engine, program and plugins", mib(peak())]);
  await time("pulumi refresh --stack aio", () =>
    pulumi("refresh", "--stack", "aio", "--yes", "--skip-preview"),
  );
  figures.push(...(await sizes(env)));
  await down();
  await time("pulumi preview --stack base, no cluster", () => pulumi("preview", "--stack", "base"));
  await time("warm start: make up after make down", () => up(local));
}

export async function sizes(env: Record<string, string>): Promise<Figures> {
  const file = join(stateBackend("local"), ".pulumi", "stacks", "genestack", "aio.json");
  const resources = await stackResources(env);
  const objects = resources.filter(({ type }) => type.startsWith("kubernetes:"));
  return [
    ["resources in the state", `${resources.length}, including ${objects.length} Kubernetes objects`],
    ["size of the state", mib(statSync(file).size)],
    ["disk: state of the cluster", await diskOf(state)],
    ...(await memory(env)),
  ];
}

/** Watches what pulumi runs from here; returns a function that ends it and tells the peak of its memory in bytes. */
function peakMemory(): () => number {
  let peak = 0;
  const timer = setInterval(() => {
    peak = Math.max(
      peak,
      descendants(process.pid).reduce((sum, pid) => sum + residentBytes(pid), 0),
    );
  }, 250);
  return () => {
    clearInterval(timer);
    return peak;
  };
}

const descendants = (pid: number): number[] =>
  childrenOf(pid).flatMap((child) => [child, ...descendants(child)]);

/** Of the engine, its plugins (pulumi-...) and the program (node); the cluster's processes are children as well. */
const residentBytes = (pid: number) =>
  /^(pulumi|node)/.test(textOf(`/proc/${pid}/comm`))
    ? Number(/^VmRSS:\s+(\d+)/m.exec(textOf(`/proc/${pid}/status`))?.[1] ?? 0) * 1024
    : 0;
