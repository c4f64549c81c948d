import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { awaitRunningMigrations } from "../../../components/preflight/running-migrations";

/** A kubectl that lists one Job, with the next of these states on each call. */
const kubectlFor = (states) => async () =>
  JSON.stringify({ items: [{ metadata: { name: "nova-db-sync-1" }, status: states.shift() }] });

const running = { active: 1, ready: 1 };

test("An update waits until a running migration has ended, and says so", async (context) => {
  const warn = context.mock.method(pulumi.log, "warn", async () => {});
  const states = [running, running, { succeeded: 1, ready: 0 }];
  await awaitRunningMigrations(kubectlFor(states));
  assert.deepEqual(states, []);
  assert.match(warn.mock.calls[0].arguments[0], /earlier update: nova-db-sync-1\n.*kubectl delete/);
});

test("A migration that has not started, or has failed, does not delay the update", async () => {
  for (const status of [undefined, { active: 1, ready: 0 }, { failed: 7, ready: 0 }]) {
    const states = [status, running];
    await awaitRunningMigrations(kubectlFor(states));
    assert.deepEqual(states, [running]);
  }
});

test("After 30 minutes the update fails, and names the migration", async (context) => {
  context.mock.method(pulumi.log, "warn", async () => {});
  context.mock.timers.enable({ apis: ["Date"] });
  const kubectl = () => {
    context.mock.timers.tick(31 * 60_000);
    return kubectlFor([running])();
  };
  await assert.rejects(awaitRunningMigrations(kubectl), /30 minutes.*nova-db-sync-1\n.*run the update again/);
});
