import assert from "node:assert/strict";
import { basename } from "node:path";
import { test } from "node:test";
import { scriptFiles } from "../../../components/service/script-files";
import { isAffected, wrappersOf } from "../../../releases/advisories";
import { lockedVersion } from "../../../releases/advisories/locks";
import { advisories } from "../../../releases/advisories/table";

test("Versions are compared by their numbers, against every range and bound", () => {
  const ranges = "<9.2.0, >=10.9.0 <=10.12.1, >11.0.0 <11.1.0, ==12.0.0";
  for (const version of ["9.1.10", "10.9.0", "10.10.0", "10.12.1", "11.0.1", "12.0.0"])
    assert.ok(isAffected(version, ranges), version);
  for (const version of ["9.2.0", "9.10.0", "10.12.2", "11.0.0", "11.1.0", "12.0.1"])
    assert.ok(!isAffected(version, ranges), version);
});

test("Every advisory affects a version in the lock files", () => {
  const releases = ["2024.1", "2024.2", "2025.1", "2025.2", "2026.1", "2026.2"];
  for (const { id, service = "keystone", package: name = service, affected } of advisories) {
    const locked = releases.flatMap((release) => lockedVersion(service, release, name) ?? []);
    assert.ok(
      locked.some((version) => isAffected(version, affected)),
      id,
    );
  }
});

test("The table names every wrapper for an advisory, and only scripts that exist", () => {
  const scripts = scriptFiles.map((path) => basename(path));
  const named = advisories.flatMap(({ wrapper }) => wrapper ?? []);
  assert.deepEqual(
    named.filter((wrapper) => !scripts.includes(wrapper)),
    [],
  );
  assert.deepEqual(
    scripts.filter((script) => script.startsWith("ossa_") && !named.includes(script)),
    [],
  );
});

test("A service gets the wrappers for its own packages and libraries, in affected releases only", () => {
  assert.deepEqual(wrappersOf("glance", "2025.1"), [
    "ossa_2026_050.py",
    "ossa_2026_052.py",
    "ossa_2026_061.py",
  ]);
  assert.deepEqual(wrappersOf("glance", "2026.1"), ["ossa_2026_061.py"]);
  assert.deepEqual(wrappersOf("cinder", "2026.1"), []);
  assert.deepEqual(wrappersOf("horizon", "2025.1"), []);
  assert.deepEqual(wrappersOf("glance", "2031.1"), []);
});
