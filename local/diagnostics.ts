import { stripVTControlCharacters } from "node:util";

/**
 * The errors in the output of a pulumi command, each under the resource that it is about, as pulumi writes them under
 * "Diagnostics:". Empty where there are none, as when the command did not get as far as that.
 */
export function errorsIn(output: string): string {
  const [, diagnostics = ""] = stripVTControlCharacters(output)
    .split(/^Diagnostics:\n/m)
    .slice(-2);
  // Resources stand two spaces in, their messages four; an empty line ends each resource.
  const [listed = ""] = diagnostics.split(/^(?=\S)/m);
  return listed
    .split(/^(?= {2}\S)/m)
    .flatMap((block) => {
      const [resource, ...lines] = block.trimEnd().split("\n");
      const errors = messages(lines).filter(
        (message) =>
          message.startsWith("    error: ") && !/^ {4}error: (update|preview) failed$/.test(message),
      );
      return errors.length > 0 ? [[resource, ...errors].join("\n")] : [];
    })
    .join("\n");
}

/** The end of a successful update's output: its warnings and its counts of resources, without those of its preview. */
export function summaryIn(output: string): string {
  const update = output.split(/^Updating \(.*\):?$/m).at(-1)!;
  return /^(Diagnostics|Resources):\n[^]*/m.exec(update)?.[0].trimEnd() ?? "";
}

/** Lines by the messages that they belong to. */
function messages(lines: string[]): string[] {
  return lines.join("\n").split(/\n(?= {4}(?:error|warning|info|debug): )/);
}
