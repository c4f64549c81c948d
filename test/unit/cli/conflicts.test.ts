import assert from "node:assert/strict";
import { test } from "node:test";
import { attachmentConflicts } from "../../../cli/orphans/conflicts";

const conflictsOf = (domains, attachments) =>
  attachmentConflicts(
    Object.entries<string[]>(domains).map(([id, volumes]) => ({ id, volumes })),
    attachments,
  ).map(({ kind, id }) => `${kind} ${id}`);

test("A volume that libvirt has on another instance conflicts, and so does the instance in its record", () => {
  assert.deepEqual(conflictsOf({ a: [], b: ["v"] }, { v: ["a"] }), ["volume v", "instance a"]);
  assert.deepEqual(conflictsOf({ b: ["v"] }, { v: [] }), ["volume v"]);
});

test("Shared volumes, detached ones and orphans do not conflict", () => {
  const domains = { a: ["shared", "orphan"], b: ["shared"] };
  assert.deepEqual(conflictsOf(domains, { shared: ["a", "b"], detached: ["a"] }), []);
});
