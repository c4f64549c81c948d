import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isMap, parseDocument, stringify } from "yaml";
import { parseStackFile } from "../../settings/yaml";

export const restoreSetting = "genestack:restore";

/** The settings of the stack file at a path. */
export const readConfig = (path: string): Record<string, unknown> =>
  parseStackFile(readFileSync(path, "utf8")).config ?? {};

/** YAML for a stack file. It quotes the strings that Pulumi, like YAML 1.1, would read as a date or a number. */
export const stackYaml = (value: unknown): string => stringify(value, { compat: "yaml-1.1", lineWidth: 0 });

/** A stack file with one setting replaced, or removed if the value is undefined. The value's leaves must be strings. */
export function withSetting(text: string, key: string, value: unknown): string {
  // Failsafe keeps the spelling of other values: Pulumi reads 0640 as octal.
  const document = parseDocument(text, { schema: "failsafe" });
  if (!isMap(document.get("config"))) document.set("config", document.createNode({}));
  if (value === undefined) document.deleteIn(["config", key]);
  else document.setIn(["config", key], document.createNode(value));
  return document.toString({ lineWidth: 0 });
}

/** Calls `use` with the path of a temporary stack file. */
export async function withDraft<T>(text: string, use: (path: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-draft-"));
  try {
    const path = join(folder, "Pulumi.draft.yaml");
    writeFileSync(path, text);
    return await use(path);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
