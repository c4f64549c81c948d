import assert from "node:assert/strict";
import { test } from "node:test";
import { safeguard } from "../support/safeguards";
import { useSchemas } from "../support/schemas";

/* What keeps the services from acting on outdated rows after a restore. */

useSchemas();

const nova = (rows) => safeguard("nova", rows);
const instances = "INSERT instances (uuid, host, deleted) VALUES";
const reasons = "INSERT instance_system_metadata (instance_uuid, `key`, value, deleted) VALUES";
const moved = "Moved since the restored backup to";
const locks = `SELECT uuid, value FROM instances JOIN instance_system_metadata ON instance_uuid = uuid
  WHERE locked AND locked_by = 'admin' ORDER BY 1`;

test("Instances that are now on another node are locked", async () => {
  const locked = await nova({
    restored: `${instances} ('same', 'a', 0), ('moved', 'a', 0), ('unshelved', NULL, 0), ('shelved', 'a', 0), ('gone', 'a', 0);
      ${reasons} ('moved', 'locked_reason', 'by its owner', 0)`,
    live: `${instances} ('same', 'a', 0), ('moved', 'b', 0), ('unshelved', 'b', 0), ('shelved', NULL, 0), ('gone', 'b', 5)`,
    query: locks,
  });
  assert.deepEqual(locked, [`moved\t${moved} b`, `unshelved\t${moved} b`]);
});

test("A second restore locks the instances that are still on another node", async () => {
  const lock = (uuid) => `${reasons} ('${uuid}', 'locked_reason', '${moved} b', 0)`;
  const locked = await nova({
    restored: `${instances} ('again', 'a', 0), ('undone', 'b', 0), ('forged', 'a', 0), ('resolved', 'a', 0); ${lock("resolved")};
      UPDATE instances SET locked = TRUE, locked_by = 'admin' WHERE uuid = 'resolved'`,
    live: `${instances} ('again', 'a', 0), ('undone', 'a', 0), ('forged', 'a', 0), ('resolved', 'a', 0);
      ${lock("forged")}; UPDATE instance_system_metadata SET created_at = NOW(); ${lock("again")}; ${lock("undone")}`,
    query: locks,
  });
  assert.deepEqual(locked, [`again\t${moved} b`]);
});

test("An evacuation ends if its instance is back, even when an earlier restore has removed its record", async () => {
  const statuses = await nova({
    restored: `${instances} ('back', 'b', 0), ('away', 'b', 0);
      INSERT migrations (instance_uuid, migration_type, status, source_compute) SELECT uuid, 'evacuation', 'done', 'a' FROM instances`,
    live: `${instances} ('back', 'a', 0), ('away', 'c', 0)`,
    query: "SELECT status FROM migrations ORDER BY instance_uuid",
  });
  assert.deepEqual(statuses, ["done", "completed"]);
});

test("Evacuations that have ended since stay ended", async () => {
  const insert = "INSERT migrations (uuid, migration_type, status) VALUES";
  const statuses = await nova({
    restored: `${insert} ('1', 'evacuation', 'done'), ('2', 'evacuation', 'accepted'), ('3', 'evacuation', 'done')`,
    live: `${insert} ('1', 'evacuation', 'completed'), ('2', 'evacuation', 'failed'), ('3', 'evacuation', 'done')`,
    query: "SELECT status FROM migrations ORDER BY uuid",
  });
  assert.deepEqual(statuses, ["completed", "failed", "done"]);
});

test("An instance that has been undeleted since is not reclaimed", async () => {
  const insert = "INSERT instances (uuid, vm_state, deleted_at, deleted) VALUES";
  const states = await nova({
    restored: `${insert} ('1', 'soft-delete', NOW(), 0), ('2', 'soft-delete', NOW(), 0)`,
    live: `${insert} ('1', 'active', NULL, 0), ('2', 'soft-delete', NOW(), 0)`,
    query: "SELECT vm_state, deleted_at IS NULL FROM instances ORDER BY uuid",
  });
  assert.deepEqual(states, ["stopped\t1", "soft-delete\t0"]);
});

test("Instances keep their power state on the same node, and lose the tasks that have ended", async () => {
  const insert = "INSERT instances (uuid, host, vm_state, power_state, task_state, deleted) VALUES";
  const states = await nova({
    restored: `${insert} ('1', 'a', 'stopped', 4, NULL, 0), ('2', 'a', 'active', 1, NULL, 0),
      ('3', 'a', 'active', 1, 'resize_migrating', 0), ('4', 'a', 'active', 1, 'deleting', 0)`,
    live: `${insert} ('1', 'a', 'active', 1, NULL, 0), ('2', 'a', 'suspended', 4, NULL, 0),
      ('3', 'b', 'stopped', 4, NULL, 0), ('4', 'a', 'deleted', 0, NULL, 4)`,
    query: "SELECT CONCAT_WS(' ', vm_state, power_state, task_state) FROM instances ORDER BY uuid",
  });
  assert.deepEqual(states, ["active 1", "suspended 4", "active 1", "active 1 deleting"]);
});

test("A compute node that was added since keeps its service, in the restored version", async () => {
  const insert = "INSERT services (host, `binary`, version, deleted) VALUES";
  const revived = (deleted) =>
    `INSERT services (uuid, host, \`binary\`, deleted) VALUES ('1', 'revived', 'nova-compute', ${deleted})`;
  const services = await nova({
    restored: `${insert} ('old', 'nova-compute', 66, 0); ${revived(2)}`,
    live: `${insert} ('old', 'nova-compute', 68, 0), ('added', 'nova-compute', 68, 0), ('removed', 'nova-compute', 68, 3),
      ('pod', 'nova-conductor', 68, 0); ${revived(0)}`,
    query: "SELECT host, version FROM services WHERE deleted = 0 ORDER BY 1",
  });
  assert.deepEqual(services, ["added\t66", "old\t66"]);
});

test("The image of an instance that has been shelved since is recorded, also through a second restore", async () => {
  const same = "('same', 'shelved_image_id', 'earlier', 0)";
  const images = await nova({
    restored: `${instances} ('shelved', 'a', 0), ('again', 'a', 0), ('same', NULL, 0); ${reasons} ${same}`,
    live: `${reasons} ${same}, ('shelved', 'shelved_image_id', 'new', 0), ('created', 'shelved_image_id', 'other', 0),
      ('again', 'shelved_image_id:recorded', 'recorded', 0)`,
    query:
      "SELECT instance_uuid, value FROM instance_system_metadata WHERE `key` LIKE 'shelved_image_id:%' ORDER BY 1",
  });
  assert.deepEqual(images, ["again\trecorded", "shelved\tnew"]);
});

test("Compute nodes stay drained, undrained or forced down", async () => {
  const insert = "INSERT services (host, disabled, disabled_reason, forced_down, `binary`, deleted) VALUES";
  const rows = (...fields) => `${insert} ${fields.map((one) => `(${one}, 'nova-compute', 0)`).join()}`;
  const services = await nova({
    restored: rows("'a', 0, NULL, 0", "'b', 1, 'drain', 0", "'c', 0, NULL, 0"),
    live: rows("'a', 1, 'drain', 0", "'b', 0, NULL, 0", "'c', 0, NULL, 1"),
    query: "SELECT CONCAT_WS(' ', host, disabled, disabled_reason, forced_down) FROM services ORDER BY 1",
  });
  assert.deepEqual(services, ["a 1 drain 0", "b 0 0", "c 0 1"]);
});

test("Bare metal nodes with another instance or state are put into maintenance", async () => {
  const insert = "INSERT nodes (uuid, provision_state, instance_uuid, maintenance) VALUES";
  const held = await safeguard("ironic", {
    restored: `${insert} ('same', 'available', NULL, 0), ('deployed', 'available', NULL, 0), ('reused', 'active', 'a', 0),
      ('unenrolled', 'available', NULL, 0)`,
    live: `${insert} ('same', 'available', NULL, 0), ('deployed', 'active', NULL, 0), ('reused', 'active', 'b', 0)`,
    query: "SELECT uuid FROM nodes WHERE maintenance ORDER BY 1",
  });
  assert.deepEqual(held, ["deployed", "reused", "unenrolled"]);
});

test("A repeated restore keeps that maintenance", async () => {
  const insert = "INSERT nodes (uuid, provision_state, maintenance, maintenance_reason) VALUES";
  const held = await safeguard("ironic", {
    restored: `${insert} ('deployed', 'available', 0, NULL)`,
    live: `${insert} ('deployed', 'available', 1, 'Its state or instance has changed since the restored backup')`,
    query: "SELECT maintenance FROM nodes",
  });
  assert.deepEqual(held, ["1"]);
});

test("Without current rows, every bare metal node is put into maintenance", async () => {
  const held = await safeguard("ironic", {
    restored: "INSERT nodes (uuid, provision_state, maintenance) VALUES ('one', 'active', 0)",
    query: "SELECT maintenance FROM nodes",
  });
  assert.deepEqual(held, ["1"]);
});

test("Ironic does not end that maintenance when a node's BMC answers again", async () => {
  const insert = "INSERT nodes (uuid, provision_state, maintenance, fault) VALUES";
  const faults = await safeguard("ironic", {
    restored: `${insert} ('deployed', 'available', 1, 'power failure'), ('same', 'available', 1, 'power failure')`,
    live: `${insert} ('deployed', 'active', 0, NULL), ('same', 'available', 0, NULL)`,
    query: "SELECT maintenance, fault FROM nodes ORDER BY uuid",
  });
  assert.deepEqual(faults, ["1\tNULL", "1\tpower failure"]);
});

test("Neutron's changed resources get revision numbers above those in OVN", async () => {
  const insert = "INSERT standardattributes (id, resource_type, revision_number, created_at) VALUES";
  const ports = (...revisions) =>
    `${insert} ${revisions.map((revision, index) => `(${index + 1}, 'ports', ${revision}, '2030-01-01')`)}`;
  const revisions = await safeguard("neutron", {
    // Unchanged, changed, changed by an earlier restore, older than the backup, and deleted.
    restored: ports(5, 5, 5, 5, 5),
    live: ports(5, 7, 1007, 2),
    query: "SELECT revision_number FROM standardattributes ORDER BY id",
  });
  assert.deepEqual(revisions, ["5", "1007", "2007", "1005", "1005"]);
});

test("The heartbeats of amphorae count as new", async () => {
  const recent = await safeguard("octavia", {
    restored: "INSERT amphora_health (amphora_id, last_update) VALUES ('old', '2020-01-01')",
    query: "SELECT amphora_id FROM amphora_health WHERE last_update > UTC_TIMESTAMP() - INTERVAL 1 MINUTE",
  });
  assert.deepEqual(recent, ["old"]);
});

test("A lease keeps the later of its two ends", async () => {
  const leases = (extended, shortened) =>
    `INSERT leases (id, end_date) VALUES ('extended', '${extended}-01-01'), ('shortened', '${shortened}-01-01');
    INSERT events (id, lease_id, event_type, time) SELECT id, id, 'end_lease', end_date FROM leases`;
  const ends = await safeguard("blazar", {
    restored: leases(2030, 2030),
    live: leases(2031, 2029),
    query: "SELECT id, YEAR(end_date), YEAR(time) FROM leases JOIN events USING (id) ORDER BY 1",
  });
  assert.deepEqual(ends, ["extended\t2031\t2031", "shortened\t2030\t2030"]);
});

test("A postponed lease keeps its new start", async () => {
  const lease = (year) =>
    `INSERT leases (id, start_date) VALUES ('one', '${year}-01-01');
    INSERT events (id, lease_id, event_type, time) SELECT id, id, 'start_lease', start_date FROM leases`;
  const starts = await safeguard("blazar", {
    restored: lease(2030),
    live: lease(2031),
    query: "SELECT YEAR(start_date), YEAR(time) FROM leases JOIN events USING (id)",
  });
  assert.deepEqual(starts, ["2031\t2031"]);
});

test("An archive policy keeps its current retention", async () => {
  const policy = (points) =>
    `INSERT archive_policy (name, definition) VALUES ('low', '[{"points": ${points}}]')`;
  const definitions = await safeguard("gnocchi", {
    restored: policy(30),
    live: policy(365),
    query: "SELECT definition FROM archive_policy",
  });
  assert.deepEqual(definitions, ['[{"points": 365}]']);
});

const cinder = (rows) => safeguard("cinder", rows);

test("A volume that has grown since keeps its size, and its project's usage is recounted", async () => {
  const volumes = (grown, same) =>
    `INSERT volumes (id, project_id, size, deleted) VALUES ('grown', 'a', ${grown}, 0), ('same', 'b', ${same}, 0)`;
  const sizes = await cinder({
    restored: `${volumes(10, 5)}; INSERT quota_usages (project_id, in_use) VALUES ('a', 10), ('b', 5)`,
    live: volumes(100, 5),
    query: "SELECT size, until_refresh FROM volumes JOIN quota_usages USING (project_id) ORDER BY project_id",
  });
  assert.deepEqual(sizes, ["100\t1", "5\tNULL"]);
});

test("The file of a volume that has been migrated since is recorded, also through a second restore", async () => {
  const volumes = (moved) =>
    `INSERT volumes (id, _name_id, deleted) VALUES ('moved', ${moved}, 0), ('again', NULL, 0), ('same', 'earlier', 0)`;
  const files = await cinder({
    restored: volumes("NULL"),
    live: `${volumes("'new'")};
      INSERT volume_admin_metadata (volume_id, \`key\`, value, deleted) VALUES ('again', 'name_id_after_backup', 'recorded', 0)`,
    query: "SELECT volume_id, value FROM volume_admin_metadata ORDER BY 1",
  });
  assert.deepEqual(files, ["again\trecorded", "moved\tnew"]);
});

test("The deletion of a volume is resumed unless it has failed", async () => {
  const insert = "INSERT volumes (id, status, deleted) VALUES";
  const statuses = await cinder({
    restored: `${insert} ('1', 'deleting', 0), ('2', 'deleting', 0), ('3', 'deleting', 0)`,
    live: `${insert} ('1', 'error_deleting', 0), ('2', 'deleting', 0), ('3', 'deleted', 1)`,
    query: "SELECT status FROM volumes ORDER BY id",
  });
  assert.deepEqual(statuses, ["available", "deleting", "deleting"]);
});

test("Freezer's jobs that have been completed, stopped or deleted since do not start", async () => {
  const jobs = (...rows) =>
    `INSERT jobs (id, schedule, deleted) VALUES ${rows.map(
      ([status, deleted = 0], id) => `(${id}, '{"status": "${status}", "event": "start"}', ${deleted})`,
    )}`;
  const schedules = await safeguard("freezer", {
    restored: jobs(["running"], ["scheduled"], ["scheduled"], ["scheduled"]),
    live: jobs(["completed"], ["stop"], ["scheduled", 1], ["running"]),
    query: "SELECT schedule FROM jobs ORDER BY id",
  });
  assert.deepEqual(
    schedules.map((line) => Object.values(JSON.parse(line)).join()),
    ["completed,", "stop,", "stop,", "scheduled,start"],
  );
});
