import type { CliCommand } from "./base";

const releaseOption = ["--release <release>", "Default: the service's default release"] as const;

export function addConfigCommands(program: CliCommand): void {
  const config = program.command("config").explain("Look up, check and import OpenStack options");

  config
    .command("explain")
    .explain(
      "Describe a configuration file, group or option",
      "Shows its type, default, limits and releases.",
      "Example: genestack config explain nova.conf DEFAULT cpu_allocation_ratio",
    )
    .argument("<file>", "A file such as nova.conf, or a service name")
    .argument("[group]", "A group such as DEFAULT, or an option to find in any group")
    .argument("[option]", "An option of that group")
    .option("--service <name>", "The service, if several have a file of that name")
    .option(...releaseOption)
    .stackOption("ignore")
    .jsonOption()
    .runs(async () => (await import("../config/explain")).explain);

  config
    .command("diff")
    .explain(
      "Compare a service's options between two releases",
      "Lists added, removed, renamed and newly deprecated options, and changed types and defaults.",
      "Example: genestack config diff 2024.1 2025.1 nova",
    )
    .argument("<from>", "The current release")
    .argument("<to>", "The target release")
    .argument("<service>", "A service such as nova")
    .argument("[file]", "Compare only this file")
    .stackOption("ignore")
    .jsonOption()
    .runs(async () => (await import("../config/diff")).diff);

  config
    .command("check")
    .explain(
      "Check configuration files, policy files, Helm values or a stack file",
      "Validates option names and values in oslo.config files, and under `conf:` in the values of openstack-helm or Genestack,",
      "also inside the resources of Flux and Argo CD, and the rules of a policy file. Renders a whole stack file, as a preview without a cluster does.",
      "Exits with 1 if it finds an error, or nothing to check.",
      "Example: genestack config check /etc/nova/nova.conf --release 2025.1",
    )
    .argument("<file...>", "The files to check")
    .option("--service <name>", "Default: the service that has a file of that name")
    .option(...releaseOption)
    .option(
      "--as <file>",
      "Check it as this file of the service. Default: the one of its name, or the main one",
    )
    .listOption("--unchecked <group.option>", "Skip this option")
    .option("--no-secrets", "Report secrets in plain text, for files that go into a ConfigMap")
    .stackOption("ignore")
    .jsonOption()
    .runs(async () => (await import("../config/check")).check);

  config
    .command("import")
    .explain(
      "Convert openstack-helm or Genestack values to stack settings",
      "Merges the files as Helm does, and prints their `conf:` as settings.",
      "It skips defaults, options that this project manages, and invalid ones, and reports on each option on stderr.",
      "Example: genestack config import nova-helm-overrides.yaml",
    )
    .argument("<values...>", "Helm values files")
    .option("--service <name>", "Default: the service named under `conf:`")
    .option(...releaseOption)
    .option("--output <file>", "Write the settings to this file")
    .stackOption("ignore")
    .jsonOption()
    .runs(async () => (await import("../config/import")).importValues);
}
