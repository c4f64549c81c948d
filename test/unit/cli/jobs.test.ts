import assert from "node:assert/strict";
import { test } from "node:test";
import { podOf, runJob } from "../../../cli/jobs";
import { lossSince, restorePoints } from "../../../cli/restore-points";
import { calls, cronJob, give, point, useStubs } from "./stubs";

useStubs();

const status = "get job";
const start = (signal?) => runJob(cronJob, podOf(cronJob), signal);

/** A script for the stub of kubectl, which runs `action` for the first two calls that start with `prefix`. */
const twice = (prefix, action) =>
  `case "$*" in "${prefix}"*) [ $(grep -c "kubectl ${prefix}" calls) -gt 2 ] || { ${action}; } ;; esac\n`;
const fail = (message) => `echo '${message}' >&2; exit 1`;
const answer = (object) => `echo '${JSON.stringify(object)}'; exit`;

for (const [name, prefix] of Object.entries({ status, log: "logs" }))
  test(`A Job survives an outage of the API server while its ${name} is read`, async () => {
    give("fault", twice(prefix, fail("Unable to connect to the server")));
    assert.deepEqual(JSON.parse(await start()), point);
  });

test("Ctrl-C ends the retries, and deletes the Job", async () => {
  give("fault", twice(status, fail("Unable to connect to the server")));
  await assert.rejects(start(AbortSignal.timeout(500)), { name: "TimeoutError" });
  assert.match(calls(), /^kubectl delete/m);
});

test("The deletion of a Job is retried through an outage", async () => {
  give("fault", twice("delete", fail("Unable to connect to the server")));
  await start();
  assert.equal(calls().match(/^kubectl delete/gm).length, 3);
});

test("A Job that cannot be deleted is named, and its result is kept", async (t) => {
  const { mock } = t.mock.method(console, "error", () => undefined);
  give("fault", twice("delete", fail("Error from server (Forbidden): jobs.batch")));
  assert.deepEqual(JSON.parse(await start()), point);
  assert.match(mock.calls[0].arguments[0], /backup-by-hand-1 may still be running/);
});

test("A Job that was deleted is not waited for", async () => {
  give("fault", twice(status, fail("Error from server (NotFound): jobs.batch")));
  await assert.rejects(start(), /NotFound/);
});

test("An unreadable log is taken neither for no backups nor for no new rows", async () => {
  give("fault", twice("logs", fail("Error from server (Forbidden): pods/log")));
  await assert.rejects(restorePoints(cronJob), /Forbidden/);
  assert.match(await lossSince(cronJob, point.name), /A backup is taken first\.$/);
});

const pending = (pod) =>
  give("fault", twice(status, answer({})) + twice("get pods", answer({ items: [{ status: pod }] })));
const waiting = (reason) => [{ state: { waiting: { reason, message: "details" } } }];

for (const [reason, pod] of Object.entries({
  Unschedulable: { conditions: [{ reason: "Unschedulable", message: "details" }] },
  ImagePullBackOff: { initContainerStatuses: waiting("ImagePullBackOff") },
}))
  test(`${reason} is reported once, and the Job may still start`, async (context) => {
    const warnings = [];
    context.mock.method(console, "error", (text) => warnings.push(text));
    pending(pod);
    await start();
    assert.deepEqual(warnings, [`warning: job.batch/backup-by-hand-1 is waiting: ${reason}: details`]);
  });

test("A missing Secret fails the Job", async () => {
  pending({ containerStatuses: waiting("CreateContainerConfigError") });
  await assert.rejects(start(), /cannot start: details\n.*create the Secret/);
});
