// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { endpoints, openstack } from "../support/cloud";
import { restart } from "../support/operator";
import { pidsOf } from "../support/processes";

/** Longer than the timeouts of version discovery and login together, and too short to fail the readiness probe. */
const freezeSeconds = 20;

/** One API on eventlet, and one on uWSGI. No other service calls them while the cloud is idle. */
const paths = { glance: "/v2/images", barbican: "/v1/secrets" };

test("A new API pod's first request succeeds although its Keystone login times out", async () => {
  await restart(Object.keys(paths));
  const urls = await endpoints();
  const headers = { "X-Auth-Token": (await openstack("token", "issue")).id };
  const keystone = pidsOf(/\/uwsgi .*application=keystone/);

  let frozen = true;
  keystone.forEach((pid) => process.kill(pid, "SIGSTOP"));
  const responses = Promise.allSettled(
    Object.entries(paths).map(async ([service, path]) => {
      const { status } = await fetch(new URL(path, urls[service]), { headers });
      return { service, status, waited: !frozen };
    }),
  );
  await sleep(freezeSeconds * 1000);
  frozen = false;
  keystone.forEach((pid) => process.kill(pid, "SIGCONT"));

  assert.deepEqual(
    (await responses).map((result) => (result.status === "fulfilled" ? result.value : result.reason)),
    Object.keys(paths).map((service) => ({ service, status: 200, waited: true })),
  );
});
