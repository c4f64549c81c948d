import assert from "node:assert/strict";
import { test } from "node:test";
import { brokenDatabase, brokenQueue } from "../support/broken-servers";
import { kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { skipCheckpoints } from "../support/operator";

skipCheckpoints();

for (const [pod, settings, error] of [
  ["database-0", brokenDatabase, /the rollout of mariadb\/database did not finish/],
  ["queue-server-0", brokenQueue, /"openstack\/queue" failed to fully initialize/],
] as const)
  test(`An update that breaks ${pod} fails, also when repeated, and its revert repairs the pod`, async () => {
    for (const attempt of ["first", "repeated"]) {
      const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], settings);
      assert.notEqual(code, 0, attempt);
      assert.match(stdout, error, attempt);
    }

    await up();

    const { status } = await kubectlJson("get", "pod", pod, "-n", namespace);
    assert.ok(status.containerStatuses.every(({ ready }) => ready));
  });
