import assert from "node:assert/strict";
import { test } from "node:test";
import { allFiles, describeFile } from "../../../../local/test/files";
import { byUrgency, firstSlot, partOf } from "../../../../local/test/schedule";

const names = (files) => files.map(({ name }) => name).join("");
const filesOf = (level, letters) => [...letters].map((name) => describeFile(name, level, ""));
const result = (minutes, date = "2027-01-01T00:00:00Z", passed = true) => ({
  commit: "0123abcd",
  date,
  passed,
  seconds: minutes * 60,
});
const taking = (minutes) => new Map(Object.entries(minutes).map(([name, time]) => [name, result(time)]));

test("Failed files run first, then those that never ran, and then the oldest", () => {
  const results = new Map([
    ["a", result(1, "2027-01-03T10:00:00Z")],
    ["b", result(1, "2027-01-03T09:00:00Z")],
    ["d", result(1, "2027-01-04T00:00:00Z", false)],
  ]);
  assert.equal(names(byUrgency(filesOf("golden", "abcde"), results)), "dceba");
});

test("A slot ends before two hours, counts the set-up, and has at least one file", () => {
  const results = taking({ a: 50, b: 45, c: 30, d: 500 });
  assert.equal(names(firstSlot(filesOf("golden", "abc"), results)), "ab");
  assert.equal(names(firstSlot(filesOf("e2e", "abc"), results)), "a");
  assert.equal(names(firstSlot(filesOf("e2e", "da"), results)), "d");
});

test("Parts are split by the recorded durations", () => {
  const [files, results] = [filesOf("golden", "abcd"), taking({ a: 30, b: 10, c: 10, d: 10 })];
  assert.deepEqual(
    ["1/2", "2/2"].map((part) => names(partOf(files, part, results))),
    ["a", "bcd"],
  );
});

test("The parts hold every file once, in order", () => {
  const files = allFiles();
  for (const count of [1, 2, 16]) {
    const parts = Array.from({ length: count }, (_, index) =>
      partOf(files, `${index + 1}/${count}`, new Map()),
    );
    assert.equal(names(parts.flat()), names(files));
  }
  for (const part of ["0/2", "3/2", "2", "a/b"]) assert.throws(() => partOf(files, part, new Map()), /PART=/);
});
