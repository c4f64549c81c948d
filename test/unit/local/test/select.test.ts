import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../../../lib/paths";
import { run } from "../../../../lib/run";
import { allFiles, describeFile } from "../../../../local/test/files";
import { standardSet } from "../../../../local/test/levels";
import { byFixture, matching, ofLevels, partOf } from "../../../../local/test/select";

const files = allFiles();
const names = (some: { name: string }[]) => some.map(({ name }) => name);

test("Every test file in git belongs to a level", async () => {
  const tracked = (await run("git", ["ls-files", "*.test.ts"], { cwd: project })).trim().split("\n");
  assert.deepEqual(
    tracked.filter((name) => !names(files).includes(name)),
    [],
  );
});

test("A file has the needs of its level unless it declares others", () => {
  assert.equal(describeFile("a", "e2e", "").needs, "aio");
  const { needs, spoils } = describeFile("a", "e2e", "// @needs tools\r\n// @spoils\r\n");
  assert.deepEqual([needs, spoils], ["tools", true]);
  assert.throws(() => describeFile("a", "e2e", "// @needs tool"), /a needs "tool".*tools/);
});

test("A file is chosen by its path in any form, a part of it, or a pattern", () => {
  const name = "test/e2e/5-restore-time.test.ts";
  for (const pattern of [name, `./${name}`, join(project, name), "restore-time", "e2e/**restore-t*.ts"])
    assert.deepEqual(names(matching(files, [pattern])), [name]);
});

test("A pattern that matches nothing, or an unknown level, is refused", () => {
  assert.throws(() => matching(files, ["1-core", "e2e/(nothing"]), /no test file matches "e2e\/\(nothing"/);
  assert.throws(() => ofLevels(files, ["e2"]), /unknown test level "e2".*e2e/);
});

test("The standard set runs its cheap levels first, and needs one cloud", () => {
  const groups = byFixture(matching(files, standardSet));
  assert.deepEqual(
    groups.map(([first]) => first!.needs),
    ["nothing", "tools", "all-services"],
  );
});

test("A file that needs any cloud shares the previous one, and gets `aio` when it runs alone", () => {
  const groupsOf = (...needs: string[]) =>
    byFixture(needs.map((need) => describeFile(need, "e2e", `// @needs ${need}`))).map(names);
  assert.deepEqual(groupsOf("all-services", "cloud", "aio"), [["all-services", "cloud"], ["aio"]]);
  assert.deepEqual(groupsOf("tools", "cloud", "aio"), [["tools"], ["cloud", "aio"]]);
});

test("The parts hold every file once, in order", () => {
  for (const count of [1, 2, 16, 100]) {
    const parts = Array.from({ length: count }, (_, index) => partOf(files, `${index + 1}/${count}`));
    assert.deepEqual(names(parts.flat()), names(files));
  }
  for (const part of ["0/2", "3/2", "2", "a/b"]) assert.throws(() => partOf(files, part), /PART=/);
});

test("No file follows one that spoils the cluster or brings its own", () => {
  const sources = ["", "// @spoils", "", "// @needs empty-cluster", "// @needs empty-cluster"];
  const groups = byFixture(sources.map((source, index) => describeFile(`${index}`, "drills", source)));
  assert.deepEqual(groups.map(names), [["0", "1"], ["2"], ["3"], ["4"]]);
});
