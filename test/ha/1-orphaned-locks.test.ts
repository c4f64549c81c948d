import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Connection } from "mysql2/promise";
import { eventually, kubectl, namespace } from "../support/cloud";
import { allPodsAreReady, databasePods, node, nodeWithoutPrimary } from "../support/ha/cluster";
import { connector } from "../support/ha/writer";

/* A node loses power while its clients hold row locks on the primary. */

let connection: Connection;
let lostNode: string;

const lock = (row: string, seconds: number) =>
  connection.query("SELECT value FROM drill.locks WHERE name = ? FOR UPDATE WAIT ?", [row, seconds]);

/** Updates the row from that node, runs `statement`, and leaves the transaction open. */
async function holdLock(row: string, statement = ""): Promise<void> {
  const { metadata } = (await databasePods()).find(({ spec }) => spec.nodeName === lostNode);
  const client = "MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb --user=root --host=database-primary --skip-ssl";
  const script = `( (echo "$0"; sleep 600) | ${client} ) >/dev/null 2>&1 &`;
  const sql = `BEGIN; UPDATE drill.locks SET value = 1 WHERE name = '${row}'; ${statement}`;
  await kubectl("exec", "-n", namespace, metadata.name, "-c", "mariadb", "--", "sh", "-c", script, sql);
  await eventually(`${row} is locked`, 30, async () => {
    await assert.rejects(lock(row, 0), { code: "ER_LOCK_WAIT_TIMEOUT" });
    return true;
  });
}

before(async () => {
  lostNode = await nodeWithoutPrimary();
  connection = await (await connector("database-primary"))();
  await connection.query("CREATE DATABASE IF NOT EXISTS drill");
  await connection.query("CREATE OR REPLACE TABLE drill.locks (name CHAR(4) PRIMARY KEY, value INT)");
  await connection.query("INSERT INTO drill.locks VALUES ('idle', 0), ('busy', 0)");
  await holdLock("idle");
  await holdLock("busy", "DO SLEEP(15);");
  await node("stop", lostNode);
});

after(async () => {
  connection.destroy();
  await node("start", lostNode);
  await eventually("all pods are ready", 600, allPodsAreReady);
});

test("An idle client's transaction is rolled back before another's lock wait of 50 s times out", async () => {
  const [rows] = await lock("idle", 50);
  assert.deepEqual(rows, [{ value: 0 }]);
});

test("The transaction of a client that was waiting for a reply is rolled back after 5 min", async () => {
  const [rows] = await lock("busy", 330);
  assert.deepEqual(rows, [{ value: 0 }]);
});
