import assert from "node:assert/strict";
import { test } from "node:test";
import { fragileIndexes } from "../../../components/chart/fragile-index";
import { applyJsonPatch, type JsonPatchOperation } from "../../../components/chart/json-patch";

const pod = {
  command: ["uwsgi", "--threads=1"],
  containers: [{ name: "api" }],
  initContainers: [{ name: "chassis", env: [{ name: "HOST", value: "a" }] }],
  volumes: Array.from({ length: 11 }, (_, index) => ({ name: `v${index}` })),
};

const guardsFor = (...operations: JsonPatchOperation[]) =>
  fragileIndexes(pod, operations).map((warning) => JSON.parse(warning.split("before it: ")[1]!));

const addressed = (...operations: JsonPatchOperation[]) => guardsFor(...operations).map(({ value }) => value);

for (const [operation, items] of [
  [{ op: "replace", path: "/command/1", value: "--threads=4" }, ["--threads=1"]],
  [{ op: "add", path: "/command/1", value: "--master" }, ["--threads=1"]],
  [{ op: "remove", path: "/volumes/6" }, ["v6"]],
  [{ op: "add", path: "/volumes/6/emptyDir", value: {} }, ["v6"]],
  [{ op: "move", from: "/volumes/2", path: "/volumes/0" }, ["v2"]],
  [{ op: "replace", path: "/initContainers/0/env/0/value", value: "b" }, ["chassis", "HOST"]],
] as [JsonPatchOperation, string[]][])
  test(`${operation.op} ${operation.path} warns until it has the suggested tests`, () => {
    assert.deepEqual(addressed(operation), items);
    const guarded = [...guardsFor(operation), operation];
    assert.deepEqual(addressed(...guarded), []);
    assert.deepEqual(applyJsonPatch(pod, guarded), applyJsonPatch(pod, [operation]));
  });

test("operations that depend on no item do not warn", () => {
  for (const path of ["/command", "/command/-", "/command/2", "/volumes/0", "/containers/0/image"])
    assert.deepEqual(addressed({ op: "add", path, value: "x" }), [], path);
});

test("a test guards its own item, or all items of its list", () => {
  const remove = { op: "remove", path: "/volumes/1" } as const;
  assert.deepEqual(addressed({ op: "test", path: "/volumes/10/name", value: "v10" }, remove), ["v1"]);
  assert.deepEqual(addressed({ op: "test", path: "/volumes", value: pod.volumes }, remove), []);
});

test("an item that moves into the place of a removed one needs its own test", () => {
  const remove = { op: "remove", path: "/volumes/6" } as const;
  assert.deepEqual(addressed(remove, remove), ["v6", "v7"]);
});
