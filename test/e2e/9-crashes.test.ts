// @needs cloud
import assert from "node:assert/strict";
import { constants } from "node:os";
import { test } from "node:test";
import { kubectlJson } from "../support/cloud";

const { SIGABRT, SIGBUS, SIGILL, SIGSEGV } = constants.signals;
const crashCodes = [SIGABRT, SIGBUS, SIGILL, SIGSEGV].map((signal) => 128 + signal);

// The kubelet restarts such a container, so the deployment succeeds. Other restarts can be due to a busy machine.
test("No container's last run ended in a crash or out of memory", async () => {
  const { items } = await kubectlJson("get", "pods", "--all-namespaces");
  const containers = items.flatMap(({ metadata, status }) =>
    [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].map((container) => ({
      ...container,
      pod: metadata.name,
    })),
  );
  const crashes = containers.flatMap(({ pod, name, state, lastState }) =>
    [state.terminated, lastState.terminated]
      .filter((run) => run?.reason === "OOMKilled" || crashCodes.includes(run?.exitCode))
      .map(({ reason, exitCode }) => `${pod}/${name}: ${reason}, exit code ${exitCode}`),
  );
  assert.ok(containers.some(({ pod }) => pod.startsWith("keystone-api-")));
  assert.deepEqual(crashes, []);
});
