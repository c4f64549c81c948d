import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { cloneProject } from "../support/checkout";
import { blocksOf, outputPattern } from "../support/manual";

/* docs/start/tutorial.md, word for word, in one shell in a fresh clone. A `text` block is the output of the `sh` block before it. */

test("The tutorial's commands succeed and print what it shows", async (context) => {
  const checkout = await cloneProject();
  context.after(checkout.remove);
  const folder = dirname(checkout.folder);
  const blocks = [...blocksOf("docs/start/tutorial.md").entries()];
  const logOf = (index: number) => `${String(index).padStart(2, "0")}.log`;
  const read = (log: string) => readFileSync(join(folder, log), "utf8");

  const script = blocks
    .filter(([, { language }]) => language === "sh")
    .map(([index, { code }]) => `exec >"$0/${logOf(index)}" 2>&1\n${code}`);
  const { code } = await checkout.attempt("bash", "-e", "-o", "pipefail", "-c", script.join(""), folder);

  for (const log of readdirSync(folder).filter((name) => name.endsWith(".log")))
    context.diagnostic(read(log).split("\n").slice(-25).join("\n"));
  assert.equal(code, 0);
  const samples = blocks.filter(([, { language }]) => language === "text");
  assert.ok(samples.length >= 5);
  for (const [index, sample] of samples)
    assert.match(read(logOf(index - 1)), outputPattern(sample.code), sample.place);
});
