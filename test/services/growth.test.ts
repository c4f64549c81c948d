import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { metrics } from "../../components/openstack/octavia/metrics";
import { run } from "../../lib/run";
import { endpoints, eventually, kubectl, namespace, sql, startJob } from "../support/cloud";
import { headersOf } from "../support/services";

const ago = (days: number) => `UTC_TIMESTAMP() - INTERVAL ${days} DAY`;

/** `column` takes the name by which the test finds its rows. */
const purges = {
  cloudkitty: { days: 3660, table: "rated_data_frames", column: "unit", row: (at: string) => `end = ${at}` },
  freezer: {
    days: 30,
    table: "backups",
    column: "id",
    row: (at: string) => `deleted = 1, deleted_at = ${at}`,
  },
  gnocchi: {
    days: 400,
    table: "resource",
    column: "original_resource_id",
    row: (at: string) =>
      `id = UNHEX(SYS_GUID()), type = 'generic', started_at = '2000-01-01', revision_start = ${at}, ended_at = ${at}`,
  },
  masakari: {
    days: 30,
    table: "notifications",
    column: "notification_uuid",
    row: (at: string) => `status = 'finished', updated_at = ${at}`,
  },
};

test("A purge deletes only what is older than its age", { concurrency: true }, async (context) => {
  const tests = Object.entries(purges).map(([service, { days, table, column, row }]) =>
    context.test(service, async () => {
      const job = `aged-${service}`;
      const rows = `FROM ${service}.${table} WHERE ${column} IN ('younger', 'older')`;
      for (const [name, age] of Object.entries({ younger: days - 1, older: days + 1 }))
        await sql(
          `SET sql_mode = ''; INSERT ${service}.${table} SET ${column} = '${name}', ${row(ago(age))}`,
        );
      try {
        await startJob(`${service}-db-purge`, job);
        await run("kubectl", [
          "wait",
          "-n",
          namespace,
          "--for=condition=Complete",
          "--timeout=300s",
          `job/${job}`,
        ]);
        assert.equal(await sql(`SELECT ${column} ${rows}`), "younger\n");
      } finally {
        await sql(`DELETE ${rows}`);
        await kubectl("delete", "job", "-n", namespace, job);
      }
    }),
  );
  await Promise.all(tests);
});

test("Zaqar's CronJob removes expired messages from their queue, and keeps the others", async () => {
  const queue = `${(await endpoints()).zaqar}/v2/queues/expiring`;
  const headers = { ...(await headersOf()), "client-id": randomUUID() };
  const get = async (path: string) => (await (await fetch(`${queue}/${path}`, { headers })).json()).messages;
  const messages = [60, 60, 3600].map((ttl) => ({ ttl, body: "" }));
  await fetch(`${queue}/messages`, { method: "POST", headers, body: JSON.stringify({ messages }) });
  try {
    assert.equal((await get("stats")).total, 3);
    await eventually("two have expired", 90, async () => (await get("messages?echo=true")).length === 1);
    await startJob("zaqar-gc", "expired-zaqar");
    await eventually("their IDs are gone", 180, async () => (await get("stats")).total === 1);
  } finally {
    await fetch(queue, { method: "DELETE", headers });
    await kubectl("delete", "job", "-n", namespace, "expired-zaqar", "--ignore-not-found");
  }
});

test("Octavia's schema answers the exporter's query", async () => {
  assert.equal(await sql(metrics.queries.resources_stuck!), "load balancer\t0\n");
});

test("Horizon refuses an upload above its limit before it reads it", async () => {
  const upload = `
import http.client
connection = http.client.HTTPConnection("localhost", 8080, timeout=60)
connection.request("POST", "/api/glance/images/", headers={"Content-Length": 16 * 2**30 + 1})
print(connection.getresponse().status)`;
  const exec = ["exec", "-n", namespace, "deployment/horizon-dashboard", "-c", "dashboard", "--"];
  assert.equal(await kubectl(...exec, "python", "-ISc", upload), "413\n");
});
