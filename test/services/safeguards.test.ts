import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { programText } from "../../components/service/program";
import { sql } from "../support/cloud";

/* What a restore changes before the swap, on empty copies of the services' real tables. */

const drop = "DROP DATABASE IF EXISTS test_restored; DROP DATABASE IF EXISTS live_restored";
afterEach(() => sql(drop));

/** Runs a service's safeguard on the rows that two scripts insert, and returns the lines of a query. */
async function safeguard(service, tables, { restored, live = "DO 0", query }) {
  const fill = (database, rows) =>
    `CREATE DATABASE ${database}; USE ${database};
    ${tables.map((table) => `CREATE TABLE ${table} LIKE ${service}.${table};`).join("")} ${rows};`;
  const output = await sql(`${drop}; SET sql_mode = '';
    ${fill("live_restored", live)} ${fill("test_restored", restored)} SET sql_mode = DEFAULT;
    ${programText(`${service}-safeguard.sql`).replaceAll(` ${service}.`, " live_restored.")} ${query}`);
  return output.trim().split("\n");
}

test("Instances that are now on another node are locked", async () => {
  const insert = "INSERT instances (uuid, host, deleted) VALUES";
  const locked = await safeguard("nova", ["instances"], {
    restored: `${insert} ('same', 'a', 0), ('moved', 'a', 0), ('unshelved', NULL, 0), ('shelved', 'a', 0), ('gone', 'a', 0)`,
    live: `${insert} ('same', 'a', 0), ('moved', 'b', 0), ('unshelved', 'b', 0), ('shelved', NULL, 0), ('gone', 'b', 5)`,
    query: "SELECT uuid FROM instances WHERE locked AND locked_by = 'admin' ORDER BY 1",
  });
  assert.deepEqual(locked, ["moved", "unshelved"]);
});

test("Bare metal nodes with another instance or state are put into maintenance", async () => {
  const insert = "INSERT nodes (uuid, provision_state, instance_uuid, maintenance) VALUES";
  const held = await safeguard("ironic", ["nodes"], {
    restored: `${insert} ('same', 'available', NULL, 0), ('deployed', 'available', NULL, 0), ('reused', 'active', 'a', 0)`,
    live: `${insert} ('same', 'available', NULL, 0), ('deployed', 'active', NULL, 0), ('reused', 'active', 'b', 0)`,
    query: "SELECT uuid FROM nodes WHERE maintenance ORDER BY 1",
  });
  assert.deepEqual(held, ["deployed", "reused"]);
});

test("Neutron's changed resources get revision numbers above those in OVN", async () => {
  const insert = "INSERT standardattributes (id, resource_type, revision_number, created_at) VALUES";
  const ports = (...revisions) =>
    `${insert} ${revisions.map((revision, index) => `(${index + 1}, 'ports', ${revision}, '2030-01-01')`)}`;
  const revisions = await safeguard("neutron", ["standardattributes"], {
    // Unchanged, changed, changed by an earlier restore, older than the backup, and deleted.
    restored: ports(5, 5, 5, 5, 5),
    live: ports(5, 7, 1007, 2),
    query: "SELECT revision_number FROM standardattributes ORDER BY id",
  });
  assert.deepEqual(revisions, ["5", "1007", "2007", "1005", "1005"]);
});

test("The heartbeats of amphorae count as new", async () => {
  const recent = await safeguard("octavia", ["amphora_health"], {
    restored: "INSERT amphora_health (amphora_id, last_update) VALUES ('old', '2020-01-01')",
    query: "SELECT amphora_id FROM amphora_health WHERE last_update > UTC_TIMESTAMP() - INTERVAL 1 MINUTE",
  });
  assert.deepEqual(recent, ["old"]);
});

test("A lease keeps the later of its two ends", async () => {
  const leases = (extended, shortened) =>
    `INSERT leases (id, end_date) VALUES ('extended', '${extended}-01-01'), ('shortened', '${shortened}-01-01');
    INSERT events (id, lease_id, event_type, time) SELECT id, id, 'end_lease', end_date FROM leases`;
  const ends = await safeguard("blazar", ["leases", "events"], {
    restored: leases(2030, 2030),
    live: leases(2031, 2029),
    query: "SELECT id, YEAR(end_date), YEAR(time) FROM leases JOIN events USING (id) ORDER BY 1",
  });
  assert.deepEqual(ends, ["extended\t2031\t2031", "shortened\t2030\t2030"]);
});
