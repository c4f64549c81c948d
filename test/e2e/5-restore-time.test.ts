import assert from "node:assert/strict";
import { after, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { openstack } from "../support/cloud";
import { genestack, restart, takeBackup } from "../support/operator";
import { nbctl } from "../support/ovn";

after(async () => {
  await attempt("openstack", ["network", "delete", "before-backup"]);
});

async function secondsOf(action: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await action();
  return Math.round((performance.now() - start) / 1000);
}

test("A restore takes at most 1.5 times as long as restarting all services with kubectl", async (context) => {
  const deleted = await openstack("network", "create", "before-backup");
  const backup = await takeBackup();
  await run("openstack", ["network", "delete", deleted.id]);
  const added = await openstack("network", "create", "after-backup");

  const restoring = await secondsOf(() => genestack("restore", backup, "--stack", "aio", "--yes"));

  const inOvn = await nbctl("ls-list");
  for (const networks of [JSON.stringify(await openstack("network", "list")), inOvn])
    assert.deepEqual([networks.includes(deleted.id), networks.includes(added.id)], [true, false]);

  const restarting = await secondsOf(() => restart(defaultServices));

  context.diagnostic(`restore: ${restoring} s; restart: ${restarting} s`);
  assert.ok(restoring <= 1.5 * restarting, `restore: ${restoring} s; restart: ${restarting} s`);
});
