import { InvalidArgumentError } from "commander";
import { createProgram } from "../cli/commands";
import type { CliCommand } from "../cli/commands/base";
import { withLogOnStderr, withProgress } from "../cli/output";

type Action = "stop" | "start" | "drain" | "partition" | "slow" | "fill" | "heal";

const undo = "Undo it with `heal`.";

/** The commands of the npm package, and those for the local cluster. */
export const createCheckoutProgram = (): CliCommand => createProgram(addLocalCommands);

function addLocalCommands(program: CliCommand): void {
  const local = program
    .command("local")
    .explain("Inject faults into the local cluster, and inspect its Ceph");
  addNodeCommands(local);
  local
    .command("ceph")
    .explain("Run a program of the local Ceph as client.admin")
    .argument("<command...>", "Such as: -- rbd ls --long volumes")
    .stackOption("ignore")
    .runs(async () => (await import("./ceph")).cephCommand);
}

/** Fault injection. These commands refuse any cluster but the one that `make up` starts. */
function addNodeCommands(local: CliCommand): void {
  const node = local
    .command("node")
    .explain("Stop, drain, partition, slow or fill a node of `make up NODES=3`");

  const add = (action: Action, summary: string, ...details: string[]): CliCommand =>
    node
      .command(action)
      .explain(summary, ...details)
      .argument("<node>", "A node's number, from 0, or its name, such as genestack-1")
      .stackOption("ignore")
      .runs(async () => {
        const perform = (await import("./node/failures"))[`${action}Node`];
        return async (name: string, delay: number) => {
          await withProgress(`Waiting for node ${name}`, () => withLogOnStderr(() => perform(name, delay)));
          return 0;
        };
      });

  add(
    "stop",
    "Simulate a power loss",
    "Kills everything on the node and keeps its data. The control plane keeps running.",
  );
  add("start", "Start a stopped node, or uncordon a drained one", "Waits until it is ready.");
  add(
    "drain",
    "Evict a node's pods",
    "Honors disruption budgets, evicts one pod per CPU core at a time, and takes at most 15 minutes. Undo it with `start`.",
  );
  add("partition", "Cut a node off from the network", "Its processes keep running.", undo);
  add("slow", "Add latency to a node's network", "Needs a kernel with netem.", undo).argument(
    "<milliseconds>",
    "The delay in each direction",
    parseDelay,
  );
  add(
    "fill",
    "Fill the disk of a node's volumes",
    "Writes fail with ENOSPC. Needs a kernel with loop devices.",
    undo,
  );
  add("heal", "Undo `partition`, `slow` and `fill`");
}

function parseDelay(text: string): number {
  if (!/^[1-9]\d{0,4}$/.test(text))
    throw new InvalidArgumentError("It must be a whole number from 1 to 99999.");
  return Number(text);
}
