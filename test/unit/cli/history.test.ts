import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { textOf } from "../../../cli/history";
import { type PulumiUpdate, readRecords, updatesOf } from "../../../cli/updates";
import { run } from "./run";

const record = (over: Partial<PulumiUpdate>): PulumiUpdate => ({
  ...{ version: 0, kind: "update", startTime: "2026-12-22T06:30:38.000Z", result: "succeeded" },
  environment: { "git.head": "8a40adffdeef8a60", "git.dirty": "false", "git.author": "Jo" },
  config: {
    "genestack:services": { value: '["keystone","nova"]', objectValue: ["keystone", "nova"], secret: false },
    "genestack:nova": { value: "{}", objectValue: {}, secret: false },
  },
  resourceChanges: { create: 3 },
  ...over,
});

const upgraded = record({
  environment: { "git.head": "c0ffee", "git.dirty": "true", "git.author": "Jo" },
  config: {
    ...record({}).config,
    "genestack:nova": {
      value: "{}",
      objectValue: { release: "2025.1", compute: { driver: "fake" } },
      secret: false,
    },
    "genestack:imageRegistryLogin": { secret: true },
  },
  resourceChanges: { same: 100, update: 2, replace: 1 },
});
const defaults = () => ({ keystone: "2024.1", nova: "2024.1", zaqar: "2025.1" });

test("updates are numbered from the first one on, or as Pulumi does where it does", () => {
  const numbers = (records: PulumiUpdate[]) => updatesOf(records, defaults).map(({ number }) => number);
  assert.deepEqual(numbers([record({}), record({}), record({})]), [3, 2, 1]);
  assert.deepEqual(numbers([record({ version: 41 }), record({ version: 40 })]), [41, 40]);
});

test("an update says what differs from the one before: releases, settings, objects", () => {
  const [second, first] = updatesOf([upgraded, record({})], defaults);
  assert.deepEqual([first!.settings, first!.releases], [{}, {}]);
  assert.deepEqual(second!.releases, { nova: ["2024.1", "2025.1"] });
  assert.deepEqual(second!.settings, {
    "genestack:imageRegistryLogin": [undefined, "[secret]"],
    "genestack:nova.compute.driver": [undefined, "fake"],
    "genestack:nova.release": [undefined, "2025.1"],
  });
  assert.equal(
    textOf(second!),
    `2  2026-12-22 06:30 UTC  succeeded
   commit c0ffee, with uncommitted changes, written by Jo
   objects: 2 updated, 1 replaced
   release of nova: 2024.1 -> 2025.1
   genestack:imageRegistryLogin: none -> [secret]
   genestack:nova.compute.driver: none -> fake
   genestack:nova.release: none -> 2025.1`,
  );
});

test("genestack:release counts as an upgrade of each service without a release of its own", () => {
  const withRelease = (value: string) =>
    record({ config: { ...upgraded.config, "genestack:release": { value, secret: false } } });
  const [update] = updatesOf([withRelease("2024.2"), withRelease("")], defaults);
  assert.deepEqual(update!.releases, { keystone: ["2024.1", "2024.2"] });
});

test("an update outside of a repository, and one that did nothing, are listed as well", () => {
  const [update] = updatesOf(
    [record({ environment: {}, kind: "refresh", resourceChanges: { same: 9 } })],
    defaults,
  );
  assert.equal(textOf(update!), "1  2026-12-22 06:30 UTC  refresh succeeded\n   no object changed");
});

test("a wrong number of updates is refused", async () => {
  for (const last of ["0", "-1", "five"])
    await assert.rejects(run("history", `--last=${last}`), /--last .* is not a positive number\n.*--last 5/s);
});

test("All updates are asked for, of which Pulumi gives the last ten otherwise", async () => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-history-"));
  const { PATH } = process.env;
  writeFileSync(join(folder, "pulumi"), '#!/bin/sh\necho "[{\\"kind\\": \\"$*\\"}]"\n', { mode: 0o755 });
  process.env.PATH = `${folder}:${PATH}`;
  try {
    const [record] = await readRecords("aio", folder);
    assert.match(record!.kind, /^stack history .*--page-size 0\b/);
  } finally {
    process.env.PATH = PATH;
    rmSync(folder, { recursive: true });
  }
});
