import type { CliCommand } from "./base";

const timeout = ["--timeout <seconds>", "How long to wait for each instance. Default: 3600"] as const;

/** Commands for the maintenance of compute and network nodes. */
export function addNodeCommands(program: CliCommand): void {
  const node = program
    .command("node")
    .explain(
      "Maintain a compute or network node",
      "Each command needs only the kubeconfig, shows its plan first, and continues if you run it again. See docs/operate/node-maintenance.md.",
    );
  const subcommand = (name: "drain" | "undrain" | "remove", summary: string): CliCommand =>
    node
      .command(name)
      .explain(summary)
      .argument("<node>", "The node's name in Kubernetes")
      .option("--dry-run", "Only show the plan. Exits with 1 if something blocks it")
      .stackOption("checkCluster")
      .yesOption()
      .jsonOption()
      .runs(async () => (await import("../nodes"))[name]);

  subcommand(
    "drain",
    "Move instances and gateways off a node, and update its libvirt and Open vSwitch",
  ).option(...timeout);
  subcommand("undrain", "Return a drained node to service");
  subcommand("remove", "Drain a node, stop its agents, and delete it from Nova and Neutron").option(
    ...timeout,
  );
}
