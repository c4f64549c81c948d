import assert from "node:assert/strict";
import { after, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { createImage, openstack } from "../support/cloud";
import { genestack } from "../support/operator";

after(async () => {
  await attempt("openstack", ["image", "delete", "before-backup"]);
  await attempt("openstack", ["network", "delete", "after-backup"]);
});

let id: string;
let backup: string;

test("A backup has all databases and keys, and is listed", async () => {
  ({ id } = await createImage("before-backup", __filename));

  const output = await genestack("backup");

  [, backup] = /^(\S+): \d+ databases and 4 Secrets in .* complete$/m.exec(output) ?? assert.fail(output);
  const listed = JSON.parse(await genestack("backup", "list", "--json")).find(({ name }) => name === backup);
  assert.equal(listed.why, "by hand");
  for (const database of ["keystone", "nova_api", "neutron"]) assert.ok(listed.databases[database] > 0);
});

test("Restoring Glance reverts its records to the backup, and leaves Neutron's alone", async () => {
  await run("openstack", ["image", "set", "--name", "renamed", id]);
  const network = await openstack("network", "create", "after-backup");

  await genestack("restore", backup, "--services", "glance", "--stack", "aio", "--yes");

  const { name, status } = await openstack("image", "show", id);
  assert.deepEqual([name, status], ["before-backup", "active"]);
  assert.equal((await openstack("network", "show", network.id)).name, "after-backup");
});
