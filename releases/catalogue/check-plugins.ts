import { didYouMean } from "../../lib/nearest";
import { groupKey, includesRelease } from "./catalogue";
import type { FileCheck } from "./check-file";
import type { Finding } from "./finding";
import type { Option } from "./model";
import type { Value } from "./section";
import { translate } from "./translate";
import { hasReference } from "./values";

type Problem = Pick<Finding, "severity" | "message">;

/** A service exits at startup if an option names a plugin that its packages lack. */
export function pluginProblem(
  check: FileCheck,
  group: string,
  option: string,
  type: Option,
  value: Value,
): Problem | undefined {
  const { known, release } = check;
  const plugins = known.plugins[`${groupKey(group)}.${option}`] ?? known.plugins[`*.${option}`];
  if (!plugins) return undefined;
  const present = Object.keys(plugins).filter((name) => includesRelease(plugins[name], release));
  const absent = namesIn(type, value).filter((name) => !present.includes(name) && !isAvailable(check, name));
  const isOwnPath = (name: string): boolean => name.startsWith(`${known.service}.`);
  // Beside an entry point, most services take the path of a class, of which the catalogue has no list then.
  const missing = absent.filter((name) => (isOwnPath(name) ? present.some(isOwnPath) : !name.includes(".")));
  if (missing.length > 0) {
    const names = missing.map((name) =>
      Object.hasOwn(plugins, name) ? `${name} (only in ${plugins[name]})` : name + didYouMean(name, present),
    );
    return { severity: "error", message: `the packages of ${release} lack ${names.join(", ")}` };
  }
  const foreign = absent.filter((name) => !isOwnPath(name));
  if (foreign.length === 0) return undefined;
  return { severity: "warning", message: `starts only if your image has ${foreign.join(", ")}` };
}

function namesIn(type: Option, value: Value): string[] {
  const parsed = "texts" in value ? translate(type, value.texts) : value.typed;
  const isDict = typeof parsed === "object" && parsed !== null && !Array.isArray(parsed);
  return (isDict ? Object.keys(parsed) : [parsed].flat()).filter(
    (name): name is string => typeof name === "string" && name !== "" && !hasReference(name),
  );
}

/** Nova's `enabled_filters` may also name the classes that `available_filters` adds. */
function isAvailable({ all }: FileCheck, name: string): boolean {
  return all.some(({ options }) => {
    const filters = options.get("available_filters");
    const paths = filters ? namesIn({ type: "multi", items: { type: "string" } }, filters) : [];
    return paths.some((path) => path.endsWith(`.${name}`));
  });
}
