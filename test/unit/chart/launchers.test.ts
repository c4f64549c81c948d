import assert from "node:assert/strict";
import { test } from "node:test";
import { type Patch, prepareObjects } from "../../../components/chart";
import { workload } from "./objects";

const launchers = [
  ["nice", "-n5"],
  ["python", "fix.py"],
];
const command = ["sh", "setup.sh", "nice", "-n5", "python", "fix.py", "server", "--quiet"];
const path = "/spec/template/spec/containers/0/command";

function patched(patch: Patch["patch"], warn?: (message: string) => void): string[] {
  const args = { chart: "chart", namespace: "default", launchers, patches: [{ target: {}, patch }] };
  const [{ spec }] = prepareObjects([workload("Deployment", "api", { command })], args, warn) as any[];
  return spec.template.spec.containers[0].command;
}

const replacedBy = (value: string[]) => patched([{ op: "replace", path, value }]);

test("A patch of something else leaves the command as it is", () => {
  assert.deepEqual(patched({ metadata: { labels: { a: "b" } } }), command);
});

test("Indexes do not count launchers, in the patch and in its warning", () => {
  const warnings: string[] = [];
  const result = patched([{ op: "replace", path: `${path}/3`, value: "--debug" }], (text) =>
    warnings.push(text),
  );
  assert.deepEqual(result, [...command.slice(0, -1), "--debug"]);
  assert.match(warnings.join(), /addresses "--quiet" by an index/);
});

test("A replaced command gets the launchers once, with or without its own copy of them", () => {
  const expected = [...command, "--debug"];
  assert.deepEqual(replacedBy(["sh", "setup.sh", "server", "--quiet", "--debug"]), expected);
  assert.deepEqual(replacedBy(expected), expected);
});

test("A command that runs something else, or runs the program another way, gets no launcher", () => {
  for (const other of [
    ["sleep", "infinity"],
    ["sh", "setup.sh"],
    ["sh", "setup.sh", "python", "-Xdev", "server"],
  ])
    assert.deepEqual(replacedBy(other), other);
});

test("Only a patch that loses launchers is warned of them", () => {
  const warningsOf = (value) => {
    const warnings: string[] = [];
    patched([{ op: "replace", path, value }], (text) => warnings.push(text));
    return warnings.join();
  };
  assert.match(
    warningsOf(["taskset", "1", "server"]),
    /container main of .* without `nice -n5 python fix.py`/,
  );
  assert.equal(warningsOf(["taskset", "1", ...command]), "");
});
