import type { CliCommand } from "./commands/base";

export const shells = ["bash", "zsh"] as const;

/** What may follow a command: subcommands, the choices of its arguments, and options. */
function wordsAfter(command: CliCommand): string[] {
  const options = command.createHelp().visibleOptions(command);
  return [
    ...command.commands.map((one) => one.name()),
    ...command.registeredArguments.flatMap(({ argChoices = [] }) => argChoices),
    ...options.flatMap(({ long }) => long ?? []),
  ];
}

/** A static script, so that pressing Tab does not start Node.js. Without a match, the shell completes file names. */
export function completionScript(program: CliCommand, shell: (typeof shells)[number]): string {
  const commands = program.tree();
  const paths = commands.map((command) => `"${command.path()}"`).join(" | ");
  const cases = commands.map(
    (command) => `    "${command.path()}") candidates="${wordsAfter(command).join(" ")}" ;;`,
  );
  const script = `_genestack() {
  local subcommand=genestack candidates index
  for ((index = 1; index < COMP_CWORD; index++)); do
    case "$subcommand \${COMP_WORDS[index]}" in
      ${paths}) subcommand="$subcommand \${COMP_WORDS[index]}" ;;
    esac
  done
  case "$subcommand" in
${cases.join("\n")}
  esac
  case "\${COMP_WORDS[COMP_CWORD - 1]}" in
    -s | --stack) candidates=$(command ls | sed -n 's/^Pulumi\\.\\([A-Za-z0-9_.-]*\\)\\.yaml$/\\1/p') ;;
  esac
  COMPREPLY=($(compgen -W "$candidates" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _genestack genestack`;
  return shell === "zsh" ? `autoload -U bashcompinit && bashcompinit\n${script}` : script;
}
