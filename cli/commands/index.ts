import { version } from "../../package.json";
import { completionScript, shells } from "../completion";
import { addBackupCommands } from "./backups";
import { CliCommand } from "./base";
import { addConfigCommands } from "./config";
import { addImageCommands } from "./images";
import { addNodeCommands } from "./nodes";
import { addStackCommands } from "./stacks";

/**
 * The command tree. It keeps the parsed options, so each run needs a new one.
 *
 * @param addCommands adds those that only a checkout has
 */
export function createProgram(addCommands?: (program: CliCommand) => void): CliCommand {
  const program = new CliCommand("genestack")
    .explain("Operate an OpenStack cloud on Kubernetes", "The cluster is the current context of KUBECONFIG.")
    .version(version, "-V, --version", "Show the version");
  addStackCommands(program);
  addBackupCommands(program);
  addNodeCommands(program);
  addConfigCommands(program);
  addImageCommands(program);
  addCommands?.(program);
  program
    .command("completion")
    .explain("Print a shell completion script", "To load it: source <(genestack completion bash)")
    .addArgument(program.createArgument("<shell>", "Your shell").choices(shells))
    .stackOption("ignore")
    .action((shell) => console.log(completionScript(program, shell)));
  return program;
}
