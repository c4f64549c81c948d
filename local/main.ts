import { parseArgs } from "node:util";
import { ignoreBrokenPipes } from "../lib/broken-pipe";
import { explainFullDisk } from "../lib/cache";
import { messageOf, UserError } from "../lib/error";
import { didYouMean } from "../lib/nearest";
import { interruptChildren } from "../lib/run";
import { footprints } from "../settings/footprints";
import { bench } from "./bench";
import { vendorCharts } from "./charts";
import { destroy, distclean, down } from "./down";
import { load } from "./load";
import { loadOptions } from "./load/options";
import { maximumNodes } from "./node/node";
import { status } from "./status";
import { testCloud } from "./tempest";
import { test, testAll, testPeriodic } from "./test";
import { prepareTools, up, type UpOptions } from "./up";

const usage = `usage: node --import tsx local/main.ts COMMAND
  up [--stack aio|base] [--cluster local|current] [--nodes 1..${maximumNodes}] [--cluster-domain DOMAIN]
  down | destroy | distclean | status | tools | charts
  bench [--stack aio|base]
  test [LEVEL ...] | test-periodic | test-all
  load [--clients N] [--seconds N] [--services "keystone nova ..."] [--records N] [--stack aio|base]
  tempest [smoke|identity|image|compute|network|volume|REGEX ...]
\`make help\` says what they do.`;

const commands: Record<string, (args: string[]) => unknown> = {
  up: (args) => up(upOptions(args)),
  down,
  destroy,
  distclean,
  status,
  tools: () => prepareTools(),
  charts: vendorCharts,
  test: (levels) =>
    test(
      { scenario: process.env.SCENARIO, levels, patterns: process.env.TESTS?.match(/\S+/g) ?? [] },
      minutesOf(process.env.MINUTES),
    ),
  "test-periodic": () => testPeriodic(process.env.PART, minutesOf(process.env.MINUTES)),
  "test-all": () => testAll(process.env.PART || undefined, minutesOf(process.env.MINUTES)),
  tempest: (args) => testCloud(args.flatMap((arg) => arg.split(" ").filter(Boolean))),
  load: (args) => load(loadOptions(args)),
  bench: (args) =>
    bench(
      stackOf(args),
      process.env.SERVICES?.match(/\w+/g) ?? [],
      process.env.ONLY?.match(/\S+/g) ?? undefined,
    ),
};

function stackOf(args: string[]): string {
  const { values } = parseArgs({ args, options: { stack: { type: "string", default: "aio" } } });
  if (Object.hasOwn(footprints, values.stack)) return values.stack;
  throw new UserError(`stack "${values.stack}" has no benchmark`, { remedy: "STACK=aio or STACK=base" });
}

/** Minutes after which no further test begins; empty for no end. */
function minutesOf(text = ""): number | undefined {
  if (text === "") return undefined;
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new UserError(`MINUTES=${text}`, { remedy: "a number of minutes, such as MINUTES=60" });
}

function upOptions(args: string[]): UpOptions {
  const { values } = parseArgs({
    args,
    options: {
      stack: { type: "string", default: "aio" },
      cluster: { type: "string", default: "local" },
      nodes: { type: "string" },
      "cluster-domain": { type: "string" },
    },
  });
  if (values.cluster !== "local" && values.cluster !== "current")
    throw new UserError(`unknown cluster "${values.cluster}"`, {
      remedy: "CLUSTER=local or CLUSTER=current",
    });
  const { stack, cluster, nodes, "cluster-domain": clusterDomain } = values;
  if (clusterDomain !== undefined && cluster !== "local")
    throw new UserError("CLUSTER_DOMAIN is for the local cluster", {
      remedy: "omit CLUSTER_DOMAIN or CLUSTER",
    });
  if (nodes === undefined) return { stack, cluster, clusterDomain };
  if (cluster !== "local")
    throw new UserError("NODES is for the local cluster", { remedy: "omit NODES or CLUSTER" });
  if (!/^\d$/.test(nodes) || Number(nodes) < 1 || Number(nodes) > maximumNodes)
    throw new UserError(`NODES=${nodes}`, { remedy: `a number from 1 to ${maximumNodes}` });
  return { stack, cluster, clusterDomain, nodes: Number(nodes) };
}

async function main([name = "--help", ...args]: string[]): Promise<void> {
  if (name === "--help" || args.includes("--help")) return console.log(usage);
  const command = commands[name];
  if (!command)
    throw new UserError(`unknown command "${name}"${didYouMean(name, Object.keys(commands))}`, {
      remedy: "--help",
    });
  await command(args);
}

function report(thrown: unknown): void {
  const error = thrown instanceof UserError ? thrown : explainFullDisk(thrown, "make");
  console.error(
    `error: ${error instanceof UserError ? error.message : error instanceof Error ? error.stack : messageOf(error)}`,
  );
  process.exitCode = 1;
}

let interrupted = false;
function interrupt(): void {
  if (interrupted || !interruptChildren()) process.exit(130);
  interrupted = true;
  console.log("\n  interrupted: waiting for running steps to finish; interrupt again to stop immediately");
}

ignoreBrokenPipes();
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, interrupt);
main(process.argv.slice(2)).catch(report);
