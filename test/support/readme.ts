import assert from "node:assert/strict";
import { shellQuote } from "../../lib/shell";
import { textOf } from "./manual";

/** The variables with which the README's "On your own cluster" begins. */
export type SiteValues = Record<string, string>;

/** Marks the lines of a script's output that name the command that starts. */
export const progressMark = "+++ ";

/**
 * The two steps of the README's "On your own cluster", word for word, as Bash scripts. Each begins with the README's
 * variables, which then get these values, and reads the two S3 keys from its standard input.
 */
export function readmeScripts(values: SiteValues): { install: string; verify: string } {
  const [, section = ""] = /^## On your own cluster\n([^]*?)^## /m.exec(textOf("README.md")) ?? [];
  const blocks = [...section.matchAll(/^```sh\n([^]*?)^```/gm)].map(([, code]) => code!);
  assert.equal(blocks.length, 3, "the site's values, the installation and its test");
  const [variables = "", install, verify] = blocks;
  assert.deepEqual(variables.match(/\b\w+(?==)/g)?.sort(), Object.keys(values).sort());
  const start = [
    "set -euo pipefail",
    variables,
    ...Object.entries(values).map(([name, value]) => `${name}=${shellQuote(value)}`),
    `trap 'echo "${progressMark}$SECONDS s: $BASH_COMMAND"' DEBUG`,
  ].join("\n");
  return { install: `${start}\n${install}`, verify: `${start}\n${verify}` };
}
