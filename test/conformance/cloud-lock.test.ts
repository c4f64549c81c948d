import assert from "node:assert/strict";
import { test } from "node:test";
import { lockObject } from "../../lib/cloud-lock";
import { kubectl } from "../../lib/kube/client";
import { useApiServer } from "../support/api-server";
import { contend, hold, holder, locked } from "../support/cloud-lock";

useApiServer();

for (const lease of ["a new", "an existing"])
  test(`Of six commands that start together on ${lease} Lease, one gets the lock`, async (context) => {
    if (lease === "a new") await kubectl(["delete", ...lockObject, "--ignore-not-found"]);
    const contenders = Array.from({ length: 6 }, () => contend(context));
    const results = await Promise.all(contenders.map(({ hasLock }) => hasLock));
    assert.equal(results.filter(Boolean).length, 1);
    const [winner] = contenders.splice(results.indexOf(true), 1);
    for (const { exited } of contenders) assert.match((await exited).stderr, locked);
    winner.child.stdin.end();
    assert.equal((await winner.exited).code, 0);
    assert.equal(await holder(), undefined);
  });

test("A suspended command loses the lock, and stops without releasing its successor's", async (context) => {
  const first = await hold(context);
  first.child.kill("SIGSTOP");
  const second = await hold(context);
  first.child.kill("SIGCONT");
  const { signal, stderr } = await first.exited;
  assert.equal(signal, "SIGTERM");
  assert.match(stderr, /lost the cloud's lock/);
  assert.match(await holder(), new RegExp(`PID ${second.child.pid} `));
  second.child.stdin.end();
  await second.exited;
});
