import { isDeepStrictEqual } from "node:util";
import { isMap, parseDocument, parse as parseYaml } from "yaml";
import { parseStackFile } from "../../settings/yaml";
import { isEncrypted } from "../images/stack";
import { stackYaml } from "../update/stack-file";
import type { PulumiUpdate } from "../updates";

type Config = NonNullable<PulumiUpdate["config"]>;

/** Values as they stand in a stack's file: objects as such, all else as text. */
const valueOf = ({ value, objectValue }: Config[string]): unknown => objectValue ?? value ?? "";
const sameValue = (one: unknown, other: unknown): boolean =>
  typeof one === "object" ? isDeepStrictEqual(one, other) : String(one) === String(other);

/** Defaults of the program's settings, as Pulumi.yaml says them. */
export function defaultsIn(project: string): Record<string, unknown> {
  const { config = {} } = parseYaml(project) as { config?: Record<string, { default?: unknown }> };
  return Object.fromEntries(Object.entries(config).map(([key, declared]) => [key, declared?.default]));
}

/** False for the requests to restore and to move, which a rollback must not repeat. */
export const isOwnSetting = (path: string): boolean => !/^genestack:(restore|moveToCluster)\b/.test(path);

/** The history has no value for a setting with an encrypted part. */
export const encryptedSettings = ({ config = {} }: PulumiUpdate): string[] =>
  Object.keys(config).filter((key) => config[key]!.secret);

/** The settings of a stack file in the form of the history. */
export function configIn(file: string): Config {
  const { config } = parseStackFile(file);
  return Object.fromEntries(
    Object.entries(config ?? {}).map(([key, objectValue]) => [
      key,
      { objectValue, secret: isEncrypted(JSON.stringify(objectValue)) },
    ]),
  );
}

/** Keys of a stack's file whose values are others than an update had. */
export function undeployed(file: string, { config = {} }: PulumiUpdate): string[] {
  const { config: own } = parseStackFile(file);
  return Object.entries(own ?? {}).flatMap(([key, value]) =>
    config[key]?.secret || (config[key] && sameValue(valueOf(config[key]), value)) ? [] : [key],
  );
}

/**
 * A stack's file with the settings that an update had. Secrets stay as they are, as does what says which data the cloud is to
 * have, and comments.
 */
export function withSettingsOf(
  file: string,
  { config = {} }: PulumiUpdate,
  defaults: Record<string, unknown>,
): string {
  const document = parseDocument(file);
  const current = parseStackFile(file).config;
  const own = document.get("config");
  const present = isMap(own) ? own.items.map(({ key }) => String(key)) : [];
  const kept = (key: string) => !isOwnSetting(key) || config[key]?.secret === true;
  for (const key of present) if (!kept(key) && !(key in config)) document.deleteIn(["config", key]);
  for (const [key, entry] of Object.entries(config)) {
    const value = valueOf(entry);
    if (kept(key)) continue;
    if (sameValue(defaults[key], value)) document.deleteIn(["config", key]);
    else if (!sameValue(current?.[key], value))
      document.setIn(["config", key], parseDocument(stackYaml(value)).contents);
  }
  return document.toString({ lineWidth: 0 });
}
