import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { messageOf, UserError } from "../lib/error";
import { readTextFile } from "./text-file";
import { parseStackFile } from "./yaml";

/**
 * A cluster may need settings of its own over those of a stack: its registry, its address, sizes that its nodes hold.
 * The environment variable GENESTACK_OVERLAY names a file of them, in the form and with the name of a stack file, or a folder
 * of such files.
 *
 * @returns the path of that file; undefined where there is none for this stack
 */
export function overlayOf(stack: string, file = process.env.GENESTACK_OVERLAY): string | undefined {
  if (!file) return undefined;
  const name = `Pulumi.${stack}.yaml`;
  if (basename(file) === name) return file;
  return existsSync(join(file, name)) ? join(file, name) : undefined;
}

/**
 * A stack's configuration with an overlay's values in place; of objects, only what it names is replaced.
 *
 * @param config as Pulumi hands it over: key -> text, objects and lists as JSON
 * @throws UserError where the file cannot be read, or is not in the form of a stack file
 */
export function overlaid(config: Record<string, string>, file: string | undefined): Record<string, string> {
  const above = Object.entries(file ? read(file) : {}).filter(([, value]) => value !== null);
  const texts = above.map(([key, value]) => [
    key,
    isObject(value) ? JSON.stringify(merge(objectIn(config[key]), value)) : textOf(value),
  ]);
  return { ...config, ...Object.fromEntries(texts) };
}

/** Undefined where the stack has something else, which is replaced. */
function objectIn(text = "{}"): unknown {
  return text.startsWith("{") ? JSON.parse(text) : undefined;
}

const textOf = (value: unknown) => (typeof value === "string" ? value : JSON.stringify(value));

function read(file: string): Record<string, unknown> {
  let content: unknown;
  try {
    content = parseStackFile(readTextFile(file).text);
  } catch (error) {
    throw new UserError(`${file} cannot be read`, {
      why: messageOf(error),
      remedy: "use the format of a stack file; if it is the overlay, you can also unset GENESTACK_OVERLAY",
    });
  }
  const config = isObject(content) ? content.config : undefined;
  if (isObject(config)) return config;
  throw new UserError(`${file} has no settings`, { remedy: "put them under config, as in a stack file" });
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Of two maps, the second wins, deep down; its keys without a value say nothing. */
export function merge(below: unknown, above: unknown): unknown {
  if (!isObject(below) || !isObject(above)) return above;
  const keys = new Set([...Object.keys(below), ...Object.keys(above)]);
  return Object.fromEntries([...keys].map((key) => [key, merge(below[key], above[key] ?? below[key])]));
}
