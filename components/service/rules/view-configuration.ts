import { optionTypes } from "../../../releases/catalogue/check";
import { isIni, parseIni } from "../../../releases/catalogue/ini";
import { type Configuration, renderFile } from "../configuration";
import type { EnvValues } from "../values";
import type { ServiceView } from "./cloud-view";

/**
 * What the rules see of a service of which no more is known than its configuration: as if each file had a pod of its own
 * that reads it.
 */
export function viewConfiguration(
  { name, release }: Pick<ServiceView, "name" | "release">,
  configuration: Configuration,
  environment: EnvValues[],
): ServiceView {
  const files = Object.entries(configuration).filter(([file]) => isIni(file));
  const variables = Object.fromEntries(environment.map((variable) => [variable.name, valueOf(variable)]));
  return {
    name,
    release,
    files: Object.fromEntries(
      files.map(([file, groups]) => [
        file,
        parseIni(renderFile(file, groups, optionTypes(name, release, file, groups))).groups,
      ]),
    ),
    containers: files.map(([file]) => ({
      pod: `pod with ${file}`,
      command: [],
      files: [file],
      environment: variables,
    })),
    users: {},
  };
}

function valueOf(variable: EnvValues): ServiceView["containers"][number]["environment"][string] {
  if ("value" in variable) return { text: variable.value };
  if ("secret" in variable) return { secret: variable.secret, key: variable.key };
  return { elsewhere: true };
}
