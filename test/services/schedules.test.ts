import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, kubectl, kubectlJson, namespace, startJob } from "../support/cloud";

test("NetworkPolicies are enforced: Placement cannot reach Heat", async () => {
  const probe = `
import socket
for host, port in (("keystone-api", 5000), ("heat-api", 8004)):
    try: socket.create_connection((host, port), 5); print(host, "open")
    except OSError: print(host, "closed")`;
  const exec = ["exec", "-n", namespace, "deployment/placement-api", "--"];
  assert.equal(await kubectl(...exec, "python", "-ISc", probe), "keystone-api open\nheat-api closed\n");
});

test("Every CronJob succeeds at its first attempt", async (context) => {
  const all = await kubectlJson<{ items: any[] }>("get", "cronjobs", "--all-namespaces");
  // Only a template, which test/e2e/5-restore.test.ts runs.
  const items = all.items.filter(({ metadata }) => metadata.name !== "backup-direct-restore");
  assert.ok(items.some(({ metadata }) => metadata.name === "backup-points"));
  for (const { metadata } of items) await startJob(metadata.name, `now-${metadata.name}`, metadata.namespace);
  for (const { metadata } of items)
    await context.test(metadata.name, async () => {
      const job = [`--namespace=${metadata.namespace}`, `job/now-${metadata.name}`];
      const { failed } = await eventually("the Job has ended", 290, async () => {
        const { status } = await kubectlJson("get", ...job);
        return (status.succeeded || status.failed) && status;
      });
      if (failed) assert.fail(await kubectl("logs", ...job, "--all-containers", "--ignore-errors"));
      await kubectl("delete", ...job);
    });
});
