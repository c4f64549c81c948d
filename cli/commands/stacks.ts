import { exitCodes } from "../command";
import type { CliCommand } from "./base";

/** Commands that inspect or upgrade a stack. */
export function addStackCommands(program: CliCommand): void {
  program
    .command("status")
    .explain(
      "Show whether the running cloud is healthy",
      "Checks the workloads, OpenStack's services, quorums, nodes, backups, certificates and volumes, and names the fix of each problem.",
      "Needs only the kubeconfig. Exits with 1 if there is a problem.",
    )
    .stackOption("checkCluster")
    .jsonOption()
    .runs(async () => (await import("../status")).status);

  program
    .command("check")
    .explain(
      "Check that the cluster meets a stack's requirements",
      "Reads the cluster and the image registries, and tests Ceph from a temporary pod. `pulumi up` runs the same checks.",
      "Those that need the rendered objects run once the stack exists. See docs/reference/checks.md.",
      "Exits with 1 if a requirement is not met.",
    )
    .stackOption()
    .jsonOption()
    .runs(async () => (await import("../check")).check);

  program
    .command("plan")
    .explain(
      "Summarize what `pulumi up` would do",
      "Lists data that would be deleted, database migrations, restarts, changed options, images and sizes, and changes by hand.",
    )
    .stackOption()
    .option(
      "--against <commit>",
      "Compare with another commit instead of the deployed stack; needs no access to the state",
    )
    .listOption("--policy-pack <dir>", "Fail if the plan violates this Pulumi policy pack")
    .option("--exit-code", `Exit with ${exitCodes.changes.code} if there are changes`)
    .option("--markdown", "Print a comment for a pull request")
    .jsonOption()
    .runs(async () => (await import("../plan")).plan);

  program
    .command("verify")
    .explain(
      "Test the running cloud as a user",
      "In a temporary project, calls every service, boots an instance and attaches a volume, then cleans up.",
      "Needs only the kubeconfig. Exits with 1 if a step fails. See docs/operate/verify.md.",
    )
    .stackOption("checkCluster")
    .option("--internal", "Use the internal endpoints instead of the public ones")
    .option("--cacert <file>", "Also trust this CA certificate")
    .option("--flavor <name>", "Boot with this public flavor instead of a temporary one")
    .option("--timeout <seconds>", "How long each step may take. Default: 300")
    .jsonOption()
    .runs(async () => (await import("../verify")).verify);

  program
    .command("history")
    .explain("List a stack's updates and what each changed", "The newest is first.")
    .stackOption()
    .option("--last <count>", "List only this many updates")
    .jsonOption()
    .runs(async () => (await import("../history")).history);

  program
    .command("versions")
    .explain("Compare the running releases and images with a stack", "Exits with 1 if they differ.")
    .stackOption()
    .option("--packages", "Also read each component's package version from one pod; needs permission to exec")
    .jsonOption()
    .runs(async () => (await import("../versions")).versions);

  program
    .command("upgrade")
    .explain(
      "List or apply the steps to a newer OpenStack release",
      "Without --apply it only prints the steps, each with its plan, and needs no cluster.",
      "With --apply it runs them, each after a backup and followed by a health check. Run it again to continue after a failure.",
      "See docs/operate/upgrade-openstack.md.",
    )
    .argument("<release>", "The target release, such as 2025.1")
    .stackOption()
    .option("--no-plans", "List the steps without previewing them")
    .option("--apply", "Upgrade the cloud")
    .yesOption()
    .option("--allow-changes", "Also apply pending changes that the upgrade did not cause")
    .option("--health-timeout <seconds>", "How long to wait for a healthy cloud. Default: 300")
    .jsonOption()
    .runs(async () => (await import("../upgrade")).upgrade);
}
