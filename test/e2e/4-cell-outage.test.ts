// @needs cloud
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { sql } from "../support/cloud";
import { boot } from "../support/operator";

/* By default Nova answers with status 200 when its cell database fails, and omits what it could not read. */

let instance: Record<string, string>;

before(async () => {
  instance = await boot("cell-outage");
  assert.equal(instance.status, "ACTIVE");
});

after(() => run("openstack", ["server", "delete", "--wait", instance.id], { timeout: 300 }));

/** Plans a drain of the instance's node. Returns the output of the command, which must fail. */
async function refusedDrain(): Promise<string> {
  const args = ["node", "drain", instance["OS-EXT-SRV-ATTR:host"], "--dry-run"];
  const { code, stdout, stderr } = await attempt("genestack", args, { timeout: 600 });
  assert.equal(code, 1, stdout + stderr);
  return stdout + stderr;
}

async function withoutTable(table: string, action: () => Promise<string>): Promise<string> {
  await sql(`RENAME TABLE nova.${table} TO nova.unreadable`);
  try {
    return await action();
  } finally {
    await sql(`RENAME TABLE nova.unreadable TO nova.${table}`);
  }
}

test("A drain does not take a node for empty when Nova cannot read the instances", async () => {
  assert.match(await withoutTable("instances", refusedDrain), /HTTP 500/);
});

test("A drain does not advise an evacuation when Nova cannot read the services", async () => {
  const output = await withoutTable("services", refusedDrain);
  assert.match(output, /Nova cannot read its cell database/);
  assert.doesNotMatch(output, /evacuate/);
});

test("The drain lists the instance again once the database is readable", async () => {
  assert.ok((await refusedDrain()).includes(`instance ${instance.id}`));
});
