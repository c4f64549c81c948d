import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";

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
  const { items } = await kubectlJson<{ items: any[] }>("get", "cronjobs", "--all-namespaces");
  assert.ok(items.some(({ metadata }) => metadata.name === "backup-points"));
  const jobs = items.map(({ metadata }) => ({
    cronJob: metadata.name,
    at: `--namespace=${metadata.namespace}`,
  }));
  for (const { cronJob, at } of jobs)
    await kubectl("create", "job", at, `--from=cronjob/${cronJob}`, `now-${cronJob}`);
  for (const { cronJob, at } of jobs)
    await context.test(cronJob, async () => {
      const { failed } = await eventually("the Job has ended", 290, async () => {
        const { status } = await kubectlJson("get", "job", at, `now-${cronJob}`);
        return (status.succeeded || status.failed) && status;
      });
      if (failed)
        assert.fail(await kubectl("logs", at, `job/now-${cronJob}`, "--all-containers", "--ignore-errors"));
      await kubectl("delete", "job", at, `now-${cronJob}`);
    });
});
