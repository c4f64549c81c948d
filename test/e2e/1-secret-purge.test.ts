import assert from "node:assert/strict";
import { test } from "node:test";
import { kubectl, namespace, openstack, sql, startJob } from "../support/cloud";

const ago = (days) => `UTC_TIMESTAMP() - INTERVAL ${days} DAY`;

/** Stores a secret with a payload, sets columns of its row, and returns its ID. */
async function store(name, columns) {
  const secret = await openstack("secret", "store", "--name", name, "--payload", "text");
  const id = secret["Secret href"].split("/").pop();
  await sql(`UPDATE barbican.secrets SET ${columns} WHERE id = '${id}'`);
  return id;
}

test("Barbican purges the secrets that expired over 30 days ago, with their payloads and consumers", async (context) => {
  const name = `purge-${Date.now()}`;
  const kept = [await store(name, "expiration = NULL"), await store(name, `expiration = ${ago(29)}`)];
  const consumed = await store(name, `expiration = ${ago(31)}`);
  await sql(`INSERT barbican.secret_consumer_metadata
    (id, created_at, updated_at, deleted, status, secret_id, project_id, service, resource_type, resource_id)
    SELECT UUID(), created_at, updated_at, 0, status, id, project_id, 'image', 'image', UUID()
    FROM barbican.secrets WHERE id = '${consumed}'`);
  // As the purge of earlier versions left it.
  const marked = await store(name, `expiration = ${ago(32)}, deleted = 1, deleted_at = ${ago(31)}`);
  await sql(
    `UPDATE barbican.encrypted_data SET deleted = 1, deleted_at = ${ago(1)} WHERE secret_id = '${marked}'`,
  );

  await startJob("barbican-db-clean", name);
  context.after(() => kubectl("delete", "job", "-n", namespace, name));
  await kubectl("wait", "-n", namespace, "--for=condition=Complete", "--timeout=110s", `job/${name}`);

  const left = await sql(`SELECT secrets.id FROM barbican.secrets JOIN barbican.encrypted_data
    ON secret_id = secrets.id WHERE name = '${name}' ORDER BY 1`);
  assert.deepEqual(left.trim().split("\n"), kept.sort());
  assert.equal(await sql(`SELECT COUNT(*) FROM barbican.secrets WHERE name = '${name}'`), "2\n");
});
