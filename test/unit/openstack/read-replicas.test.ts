import assert from "node:assert/strict";
import { test } from "node:test";
import { serviceValues } from "../../../components/service/service-values";
import { around, description } from "./around";

/** The options of [database] in the environment of a workload and of a Job. */
function optionsOf(reads: "all" | "asynchronous", release: string, database = {}, readerPort = 3307) {
  const api = { ...description().workloads.api!, replicaReads: { nova: reads } };
  const { workloads, jobs } = serviceValues(
    description({ workloads: { api } }),
    around({
      release,
      config: { "nova.conf": { database } },
      database: { ...around().database!, readerPort },
    }),
  );
  const options = ({ env }: any) =>
    Object.fromEntries(
      env.map(({ name, value }: any) => [name.replace("OS_DATABASE__", "").toLowerCase(), value]),
    );
  return { api: options(workloads.api), job: options(jobs!["db-sync"]) };
}

test("on 2026.1, all reads go to the readers' port and wait for committed writes; Jobs stay on the writer", () => {
  const { api, job } = optionsOf("all", "2026.1");
  assert.equal(api.slave_connection, api.connection.replace(":3306/", ":3307/"));
  assert.deepEqual([api.synchronous_reader, api.mysql_wsrep_sync_wait], ["false", "1"]);
  assert.equal(job.slave_connection, undefined);
});

test("earlier releases send only asynchronous reads there", () => {
  assert.equal(optionsOf("all", "2025.2").api.slave_connection, undefined);
  const { api } = optionsOf("asynchronous", "2024.1");
  assert.match(api.slave_connection, /:3307\/nova\?/);
  assert.equal(api.synchronous_reader, undefined);
});

test("a single MariaDB node, or synchronous_reader: true, keeps reads on the writer", () => {
  assert.equal(optionsOf("all", "2026.1", {}, 0).api.slave_connection, undefined);
  for (const value of [true, "True", "yes"])
    assert.equal(optionsOf("all", "2026.1", { synchronous_reader: value }).api.slave_connection, undefined);
});

test("no option allows stale reads, or sends cell0's reads to cell1", () => {
  const { api } = optionsOf("asynchronous", "2026.1", {
    synchronous_reader: false,
    mysql_wsrep_sync_wait: 6,
  });
  assert.deepEqual([api.synchronous_reader, api.mysql_wsrep_sync_wait], ["true", "7"]);
});
