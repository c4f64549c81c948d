import { test } from "node:test";
import { run } from "../../lib/run";
import { kubectl, kubectlJson, namespace, startJob } from "../support/cloud";

test("What is done on a schedule succeeds", async () => {
  const { items } = await kubectlJson<{ items: { metadata: { name: string } }[] }>(
    ...["get", "cronjobs", "-n", namespace],
  );
  // Restore points have tests of their own.
  const schedules = items.map(({ metadata }) => metadata.name).filter((name) => !name.startsWith("backup-"));
  const jobs = schedules.map((name) => `job/now-${name}`);
  try {
    for (const name of schedules) await startJob(name, `now-${name}`);
    const wait = ["wait", "-n", namespace, "--for=condition=Complete", "--timeout=400s"];
    await run("kubectl", [...wait, ...jobs], { timeout: 500 });
  } finally {
    await kubectl("delete", "-n", namespace, "--ignore-not-found", ...jobs);
  }
});
