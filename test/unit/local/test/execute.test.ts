import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { project } from "../../../../lib/paths";
import { attempt } from "../../../../lib/run";
import { allFiles, describeFile } from "../../../../local/test/files";
import { summarize } from "../../../../local/test/report";
import { readResults, writeResults } from "../../../../local/test/results";
import { matching } from "../../../../local/test/select";

const folder = mkdtempSync(join(tmpdir(), "genestack-runner-"));
after(() => rmSync(folder, { recursive: true }));

/** In a process of its own, so that the inner report does not mix with this one. */
async function outcomeOf(source: string) {
  const file = join(folder, "inner.test.cjs");
  writeFileSync(file, `const { test, describe } = require("node:test"); ${source}`);
  const script = `require("./local/test/execute").execute(${JSON.stringify(describeFile(file, "unit", ""))}, {}).then(JSON.stringify).then(console.error)`;
  const args = ["-u", "NODE_TEST_CONTEXT", "node", "--require", "tsx/cjs", "--eval", script];
  return JSON.parse((await attempt("env", args, { cwd: project })).stderr);
}

for (const [what, source, expected] of [
  ["a failing test", `test("a", () => { throw new Error(); })`, false],
  ["a listed skip", `test("a # b", { skip: "OPENSTACK_HELM names no folder of charts" }, () => {})`, true],
  ["an unlisted skip in a subtest", `test("a", (t) => t.test("b", { skip: "no zstd" }, () => {}))`, false],
  ["a suite skipped without a reason", `describe("a", { skip: true }, () => test("b"))`, false],
  ["an exit before its last test", `test("a", () => {}); test("b", () => process.exit(0))`, false],
  ["a failing test marked as to do", `test("a", { todo: true }, () => { throw new Error(); })`, false],
] as const)
  test(`A file with ${what} ${expected ? "passes" : "fails"}`, async () => {
    assert.equal((await outcomeOf(source)).passed, expected);
  });

test("The outcome has the error of each failed test, on one line", async () => {
  const { errors } = await outcomeOf(`
    test("a", (t) => t.test("b", () => { throw new Error("first\\n\\n  second"); }));
    test("c", () => {});
    test("d", () => { throw new Error("timed out"); });`);
  assert.deepEqual(errors, ["b: first second", "a: '1 subtest failed'", "d: 'timed out'"]);
});

test("A run continues after a failure, records each result, and exits with 1", async () => {
  const table = join(folder, "results.tsv");
  const [failing, passing] = matching(allFiles(), ["unit/wait.", "unit/local/pods."]);
  writeResults([failing.name], new Map(), table);
  const preload = join(folder, "preload.cjs");
  writeFileSync(preload, `if (process.argv[1]?.endsWith(${JSON.stringify(failing.name)})) process.exit(1);`);
  const script = `require("./local/test/run").runFiles(${JSON.stringify([failing, passing])}, 10, ${JSON.stringify(table)})`;
  const args = ["-u", "NODE_TEST_CONTEXT", "node", "--require", "tsx/cjs", "--eval", script];

  const { code, stdout } = await attempt("env", args, {
    cwd: project,
    env: { NODE_OPTIONS: `--require=${preload}` },
  });

  assert.equal(code, 1);
  assert.ok(stdout.includes(`FAILED: ${failing.name}\n`), stdout);
  const results = readResults(table);
  assert.deepEqual(
    [results.size, results.get(failing.name).passed, results.get(passing.name).passed],
    [2, false, true],
  );
  assert.match(results.get(passing.name).commit, /^[0-9a-f]{8,}\+?$/);
  assert.equal(readFileSync(table, "utf8").trim().split("\n").length, 1 + allFiles().length);
});

test("The summary names what failed and what did not run", () => {
  const files = ["a", "b", "c"].map((name) => describeFile(name, "e2e", ""));
  const results = new Map([
    [files[0]!, { passed: true, milliseconds: 1000 }],
    [files[1]!, { passed: false, milliseconds: 2000, errors: ["login: timed out"] }],
  ]);
  assert.deepEqual(summarize(files, results), [
    "e2e: 1 of 3 passed, 3 s",
    "e2e: FAILED: b",
    "  login: timed out",
    "e2e: NOT RUN: c",
  ]);
});
