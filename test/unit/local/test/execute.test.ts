import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { project } from "../../../../lib/paths";
import { attempt } from "../../../../lib/run";
import { describeFile } from "../../../../local/test/files";
import { summarize } from "../../../../local/test/report";

const folder = mkdtempSync(join(tmpdir(), "genestack-runner-"));
after(() => rmSync(folder, { recursive: true }));

/** In a process of its own, so that the inner report does not mix with this one. */
async function outcomeOf(source: string) {
  const file = join(folder, "inner.test.cjs");
  writeFileSync(file, `const { test, describe } = require("node:test"); ${source}`);
  const script = `require("./local/test/execute").execute([${JSON.stringify(describeFile(file, "unit", ""))}], {}).then(JSON.stringify).then(console.error)`;
  const args = ["-u", "NODE_TEST_CONTEXT", "node", "--require", "tsx/cjs", "--eval", script];
  return JSON.parse((await attempt("env", args, { cwd: project })).stderr);
}

for (const [what, source, expected] of [
  ["a failing test", `test("a", () => { throw new Error(); })`, false],
  ["a listed skip", `test("a # b", { skip: "OPENSTACK_HELM names no folder of charts" }, () => {})`, true],
  ["an unlisted skip in a subtest", `test("a", (t) => t.test("b", { skip: "no zstd" }, () => {}))`, false],
  ["a suite skipped without a reason", `describe("a", { skip: true }, () => test("b"))`, false],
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
