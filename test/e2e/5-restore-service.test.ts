// @needs cloud
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { createImage, openstack } from "../support/cloud";
import { genestack, takeBackup } from "../support/operator";

after(async () => {
  await attempt("openstack", ["image", "delete", "before-backup"]);
  await attempt("openstack", ["network", "delete", "after-backup"]);
});

test("Restoring Glance reverts its records to the backup, and leaves Neutron's alone", async () => {
  const { id } = await createImage("before-backup", __filename);
  const backup = await takeBackup();
  await run("openstack", ["image", "set", "--name", "renamed", id]);
  const network = await openstack("network", "create", "after-backup");

  await genestack("restore", backup, "--services", "glance", "--stack", "aio", "--yes");

  const { name, status } = await openstack("image", "show", id);
  assert.deepEqual([name, status], ["before-backup", "active"]);
  assert.equal((await openstack("network", "show", network.id)).name, "after-backup");
});
