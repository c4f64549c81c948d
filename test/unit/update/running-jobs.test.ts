import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { awaitRunningJobs } from "../../../components/update/running-jobs";

const metadata = {
  jobs: { name: "nova-db-sync-1" },
  pods: { labels: { "job-name": "backup-restore-1" } },
};

/** A kubectl that lists one object of a kind, with the next of these states on each call. */
const kubectlFor =
  (states, kind = "jobs") =>
  async ([, asked]) =>
    JSON.stringify({ items: asked === kind ? [{ metadata: metadata[kind], status: states.shift() }] : [] });

const pod = (phase, ...ready) => ({ phase, initContainerStatuses: ready.map((ready) => ({ ready })) });

const running = { active: 1, ready: 1 };

test("An update waits until a running migration has ended, and says so", async (context) => {
  const warn = context.mock.method(pulumi.log, "warn", async () => {});
  const states = [running, running, { succeeded: 1, ready: 0 }];
  await awaitRunningJobs(kubectlFor(states));
  assert.deepEqual(states, []);
  assert.match(warn.mock.calls[0].arguments[0], /the databases: nova-db-sync-1\n.*kubectl delete/);
});

test("A migration that has not started, or has failed, does not delay the update", async () => {
  for (const status of [undefined, { active: 1, ready: 0 }, { failed: 7, ready: 0 }]) {
    const states = [status, running];
    await awaitRunningJobs(kubectlFor(states));
    assert.deepEqual(states, [running]);
  }
});

test("After 30 minutes the update fails, and names the migration", async (context) => {
  context.mock.method(pulumi.log, "warn", async () => {});
  context.mock.timers.enable({ apis: ["Date"] });
  const kubectl = (...args) => {
    context.mock.timers.tick(31 * 60_000);
    return kubectlFor([running])(...args);
  };
  await assert.rejects(awaitRunningJobs(kubectl), /30 minutes.*nova-db-sync-1\n.*run the update again/);
});

test("An update waits for a restore through its init containers and its last container", async (context) => {
  const warn = context.mock.method(pulumi.log, "warn", async () => {});
  const states = [pod("Pending", true, false), pod("Running", true, true), pod("Succeeded", true, true)];
  await awaitRunningJobs(kubectlFor(states, "pods"));
  assert.deepEqual(states, []);
  assert.match(warn.mock.calls[0].arguments[0], /the databases: backup-restore-1\n/);
});

test("A restore that has not reached the database, or has failed, does not delay the update", async () => {
  for (const status of [{ phase: "Pending" }, pod("Pending", false, false), pod("Failed", true, false)]) {
    const states = [status, pod("Succeeded", true)];
    await awaitRunningJobs(kubectlFor(states, "pods"));
    assert.equal(states.length, 1);
  }
});
