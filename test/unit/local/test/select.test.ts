import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../../../lib/paths";
import { run } from "../../../../lib/run";
import { allFiles, crashCheck, describeFile } from "../../../../local/test/files";
import { byFixture, matching, ofLevels } from "../../../../local/test/select";
import { periodicFiles, scenarioFiles, scenarios, standardFiles } from "../../../../local/test/tiers";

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
  const name = "test/e2e/5-restore-service.test.ts";
  for (const pattern of [name, `./${name}`, join(project, name), "restore-service", "e2e/**restore-s*.ts"])
    assert.deepEqual(names(matching(files, [pattern])), [name]);
});

test("A pattern that matches nothing, or an unknown level, is refused", () => {
  assert.throws(() => matching(files, ["1-core", "e2e/(nothing"]), /no test file matches "e2e\/\(nothing"/);
  assert.throws(() => ofLevels(files, ["e2"]), /unknown test level "e2".*e2e/);
});

test("A file that needs any cloud shares the previous one, and gets `aio` when it runs alone", () => {
  const groupsOf = (...needs: string[]) =>
    byFixture(needs.map((need) => describeFile(need, "e2e", `// @needs ${need}`))).map(names);
  assert.deepEqual(groupsOf("all-services", "cloud", "aio"), [["all-services", "cloud"], ["aio"]]);
  assert.deepEqual(groupsOf("tools", "cloud", "aio"), [["tools"], ["cloud", "aio"]]);
});

test("No file follows one that spoils the cluster or brings its own", () => {
  const sources = ["", "// @spoils", "", "// @needs empty-cluster", "// @needs empty-cluster"];
  const groups = byFixture(sources.map((source, index) => describeFile(`${index}`, "drills", source)));
  assert.deepEqual(groups.map(names), [["0", "1"], ["2"], ["3"], ["4"]]);
});

const fixturesOf = (some) => byFixture(some).map(([first]) => first.needs);

test("The standard set runs its cheap levels first, and needs one cloud of the shipped stack file", () => {
  assert.deepEqual(fixturesOf(standardFiles(files)), ["nothing", "tools", "cloud"]);
});

for (const name of Object.keys(scenarios))
  test(`The scenario ${name} needs one cloud, and ends with the check for crashes`, () => {
    const own = scenarioFiles(files, name);
    assert.equal(fixturesOf(own).filter((need) => need !== "nothing").length, 1);
    assert.equal(own.at(-1).name, crashCheck);
  });

test("An unknown scenario is refused", () => {
  assert.throws(() => scenarioFiles(files, "restor"), /unknown scenario "restor".*restore/);
});

test("A file is periodic exactly if it is in no other tier", () => {
  const others = [standardFiles(files), ...Object.keys(scenarios).map((name) => scenarioFiles(files, name))];
  const all = [...new Set(others.flat()), ...periodicFiles(files)];
  assert.deepEqual(names(all).sort(), names(files).sort());
});
