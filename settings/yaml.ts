import { type Document, isScalar, parseDocument, type Scalar, type ScalarTag, type Tags, visit } from "yaml";
import { UserError } from "../lib/error";

/** The parser's own search for duplicate keys takes quadratic time. */
export const parseOptions = { merge: true, uniqueKeys: false };

/** Thousands of entries may share an anchor, whereas aliases of aliases multiply. */
const maxAliasCount = 10_000;
const maximumExpandedMiB = 8;

/** The later ones of the keys that a map has twice. */
export function duplicateKeys(document: Document): Scalar[] {
  const duplicates: Scalar[] = [];
  visit(document, {
    Map: (_, { items }) => {
      const seen = new Set<unknown>();
      for (const key of items.map(({ key }) => key).filter(isScalar)) {
        if (seen.has(key.value)) duplicates.push(key);
        seen.add(key.value);
      }
    },
  });
  return duplicates;
}

/** The parser reports an overflow of its stack in JavaScript's words. */
export const problemOf = ({ code, message }: Document["errors"][number]): string =>
  code === "RESOURCE_EXHAUSTION" ? "it is nested too deeply" : message;

/** Refuses aliases that expand beyond any real use, before anything copies what they refer to. */
export function contentOf(document: Document): unknown {
  const content: unknown = document.toJS({ maxAliasCount });
  let bytes = 0;
  for (const pending = [content]; pending.length > 0;) {
    const value = pending.pop();
    bytes += typeof value === "string" ? value.length + 3 : 4;
    if (bytes > maximumExpandedMiB * 2 ** 20)
      throw new UserError(`its aliases expand to more than ${maximumExpandedMiB} MiB`);
    if (typeof value === "object" && value !== null)
      for (const [key, item] of Object.entries(value)) pending.push(key, item);
  }
  return content;
}

/** A zero in front makes a number octal, and `_` may stand between digits: gopkg.in/yaml.v3, resolve.go. */
const integer: ScalarTag = {
  default: true,
  tag: "tag:yaml.org,2002:int",
  test: /^[-+]?(0[0-7_]+|[1-9][0-9]*(_[0-9]+)+)$/,
  resolve: (text) => {
    const digits = text.replaceAll("_", "");
    return parseInt(digits, /^[-+]?0/.test(digits) ? 8 : 10);
  },
};

export interface StackFile {
  config?: Record<string, unknown>;
  secretsprovider?: string;
  encryptionsalt?: string;
}

/** Reads a stack file or an overlay as Pulumi does. */
export function parseStackFile(text: string): StackFile {
  const document = parseDocument(text, { ...parseOptions, customTags: (tags: Tags) => [integer, ...tags] });
  const [error] = document.errors;
  if (error) throw new UserError(problemOf(error));
  const [duplicate] = duplicateKeys(document);
  if (duplicate) throw new UserError(`it has the key ${String(duplicate.value)} twice in one map`);
  return contentOf(document) ?? {};
}

/** Pulumi passes all settings to the program in PULUMI_CONFIG, and Linux limits a variable to 32 pages (execve(2)). */
const maximumConfigBytes = 128 * 1024 - "PULUMI_CONFIG=\0".length;

/** @param config key -> text, objects and lists as JSON */
export function refuseOversizedConfig(config: Record<string, string>): void {
  const bytes = Buffer.byteLength(JSON.stringify(config));
  if (bytes > maximumConfigBytes)
    throw new UserError(
      `the settings take ${Math.ceil(bytes / 1024)} KiB, and Pulumi can pass only 128 KiB`,
      {
        remedy: "move the largest ones to an overlay; see docs/configure/settings.md#size-limits",
      },
    );
}
