import assert from "node:assert/strict";
import { test } from "node:test";
import { allMigrations, readRecordedMigrations, recordMigration } from "../../../components/live/migrations";

const migration = { service: "nova", release: "2025.1", ended: "20261222T093000Z" };

/** A cluster with the Database objects of two services. */
function cluster() {
  const items = ["nova", "glance"].map((name) => ({
    metadata: { labels: { "app.kubernetes.io/name": name }, annotations: {} },
  }));
  const writes = [];
  const kubectl = async ([verb, , , selector, annotation]) => {
    if (verb === "get") return JSON.stringify({ items });
    writes.push(annotation);
    const [key, value] = annotation.split("=");
    for (const { metadata } of items)
      if (selector.endsWith(`=${metadata.labels["app.kubernetes.io/name"]}`))
        metadata.annotations[key] = value;
    return "";
  };
  return { kubectl, writes };
}

test("A migration is recorded once, and read back", async () => {
  const { kubectl, writes } = cluster();
  for (let round = 0; round < 2; round++)
    await recordMigration(migration, await readRecordedMigrations(kubectl), kubectl);
  assert.deepEqual([await readRecordedMigrations(kubectl), writes.length], [[migration], 1]);
});

test("The record names the release without the Job, and whatever the image's tag", () => {
  const api = {
    kind: "Deployment",
    metadata: { labels: { "app.kubernetes.io/name": "nova", "app.kubernetes.io/component": "api" } },
    spec: { template: { spec: { containers: [{ image: "registry.example.org/nova:own" }] } } },
  };
  assert.deepEqual(allMigrations([], [], [api]), []);
  assert.deepEqual(allMigrations([migration], [], [api]), [migration]);
});
