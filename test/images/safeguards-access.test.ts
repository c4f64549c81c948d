import assert from "node:assert/strict";
import { test } from "node:test";
import { scriptNames } from "../../components/service/script-files";
import { findings, safeguard } from "../support/safeguards";
import { useSchemas } from "../support/schemas";

/* Current facts that protect access or data win over a backup, and what has no current row is frozen. */

useSchemas();

for (const database of scriptNames.flatMap((name) => /^(\w+)-safeguard\.sql$/.exec(name)?.[1] ?? []))
  test(`The safeguards of ${database} need only the tables that they name, and find nothing in empty ones`, async () => {
    assert.deepEqual(await safeguard(database, {}), []);
  });

const domains = `INSERT project (id, name, enabled) VALUES ('default', 'Default', 1), ('services', 'service', 1);
  INSERT role (id, name) VALUES ('r', 'member');`;

const user = (name, { enabled = 1, hash = "old", domain = "default" } = {}) => `
  INSERT user (id, enabled, domain_id) VALUES ('${name}-id', ${enabled}, '${domain}');
  INSERT local_user (user_id, domain_id, name) VALUES ('${name}-id', '${domain}', '${name}');
  INSERT password (local_user_id, password_hash, created_at) VALUES (LAST_INSERT_ID(), '${hash}', NOW());`;

const assignment = (name, project) =>
  `INSERT assignment (type, actor_id, target_id, role_id, inherited) VALUES ('UserProject', '${name}-id', '${project}', 'r', 0);`;

const users = `SELECT name, enabled, password_hash FROM user
  JOIN local_user ON user_id = user.id JOIN password ON local_user_id = local_user.id ORDER BY 1;`;

test("Passwords, disabled flags, MFA and revocations stay as they are now", async () => {
  const totp = (id) => `INSERT credential (id, user_id, type) VALUES ('${id}', 'mfa-id', 'totp');`;
  const lines = await safeguard("keystone", {
    restored: `${domains} ${user("changed")} ${user("disabled")} ${user("mfa")} ${totp("lost-phone")} DO 0`,
    // In another order, so that the numbers of the rows differ.
    live: `${domains} ${user("mfa")} ${user("disabled", { enabled: 0 })} ${user("changed", { hash: "OLD" })}
      ${totp("new-phone")} INSERT user_option VALUES ('mfa-id', 'MFAE', 'true');
      INSERT revocation_event (audit_id, issued_before, revoked_at) VALUES ('leaked', NOW(), NOW())`,
    query: `${users} SELECT id FROM credential; SELECT option_id FROM user_option; SELECT audit_id FROM revocation_event; ${findings}`,
  });
  assert.deepEqual(lines, [
    ...["changed\t1\tOLD", "disabled\t0\told", "mfa\t1\told", "new-phone", "MFAE", "leaked"],
    "kept / MFA setting or other option of a user / mfa-id / mfa",
    "kept / enabled flag of a user / disabled-id / disabled",
    "kept / password / changed-id / changed",
    "kept / token revocation / 1 / leaked",
  ]);
});

const team = `${domains} ${user("admin")} ${assignment("admin", "p")} ${user("nova", { domain: "services" })}
  ${assignment("nova", "p")} ${user("ann")} ${assignment("ann", "p")}
  INSERT project (id, name, enabled) VALUES ('p', 'it''s \\\\ "ours"', 1);
  INSERT application_credential (id, name, user_id, project_id) VALUES ('app', 'ci', 'ann-id', 'p');
  INSERT credential (id, user_id, type) VALUES ('key', 'ann-id', 'ec2');
  INSERT trust (id, trustor_user_id, extra) VALUES ('trust', 'ann-id', '{"note": "it''s; \\\\"so\\\\""}')`;

const access = `${users} SELECT actor_id FROM assignment ORDER BY 1; SELECT expires_at FROM application_credential;
  SELECT type FROM credential; SELECT JSON_VALUE(extra, '$.note') FROM trust;`;

test("Without current tables, all access is frozen except that of the cloud's own accounts", async () => {
  const query = `${access} SELECT COUNT(DISTINCT user_id) FROM revocation_event`;
  assert.deepEqual(await safeguard("keystone", { restored: team, query }), [
    ...["admin\t1\told", "ann\t0\told", "nova\t1\told"],
    ...["admin-id", "nova-id", "1", "frozen", "3"],
  ]);
});

test("Unfreezing brings it back as the backup has it", async () => {
  assert.deepEqual(await safeguard("keystone", { restored: team, unfreeze: true, query: access }), [
    ...["admin\t1\told", "ann\t1\told", "nova\t1\told"],
    ...["admin-id", "ann-id", "nova-id", "NULL", "ec2", `it's; "so"`],
  ]);
});

test("A user who was deleted belongs to the projects of the user's roles", async () => {
  const query = "SELECT owners FROM findings WHERE kind = 'user'";
  assert.deepEqual(await safeguard("keystone", { restored: team, query }), ["default p"]);
});

test("A second restore keeps a user frozen, and can still unfreeze the user", async () => {
  const remedy = "UPDATE test_restored.user SET enabled = 1 WHERE id = ''ann-id''";
  const again = {
    restored: `${domains} ${user("ann")} ${user("bob")} DO 0`,
    // Somebody has enabled bob since.
    live: `${domains} ${user("ann", { enabled: 0 })} ${user("bob")} DO 0`,
    earlier: `('user', 'ann-id', '${remedy}'), ('user', 'bob-id', 'DO 0')`,
    query: users,
  };
  assert.deepEqual(await safeguard("keystone", again), ["ann\t0\told", "bob\t1\told"]);
  assert.deepEqual(await safeguard("keystone", { ...again, unfreeze: true }), ["ann\t1\told", "bob\t1\told"]);
});

test("Instances have their current volumes, and those without a current row are locked", async () => {
  const instances = (...uuids) =>
    `INSERT instances (uuid, deleted) VALUES ${uuids.map((uuid) => `('${uuid}', 0)`)};`;
  const mappings =
    "INSERT block_device_mapping (id, instance_uuid, volume_id, destination_type, deleted) VALUES";
  const lines = await safeguard("nova", {
    restored: `${instances("a", "b", "unknown")} ${mappings} (1, 'a', 'v', 'volume', 0), (2, 'unknown', 'u', 'volume', 0)`,
    live: `${instances("a", "b", "orphan")}
      ${mappings} (1, 'a', 'v', 'volume', 1), (3, 'b', 'v', 'volume', 0), (4, 'orphan', 'w', 'volume', 0)`,
    query: `SELECT instance_uuid, volume_id FROM block_device_mapping WHERE deleted = 0 ORDER BY 1;
      SELECT uuid FROM instances WHERE locked AND locked_by = 'admin'`,
  });
  assert.deepEqual(lines, ["b\tv", "unknown\tu", "unknown"]);
});

test("Volumes have their current owners and attachments, and those without a current row are in maintenance", async () => {
  const volumes = "INSERT volumes (id, project_id, status, attach_status, deleted) VALUES";
  const attachments = "INSERT volume_attachment (id, volume_id, instance_uuid, deleted) VALUES";
  const transfer = (deleted) => `INSERT transfers (id, volume_id, deleted) VALUES ('t', 'given', ${deleted})`;
  const lines = await safeguard("cinder", {
    restored: `${volumes} ('moved', 'p', 'in-use', 'attached', 0), ('given', 'p', 'awaiting-transfer', 'detached', 0),
        ('gone', 'p', 'in-use', 'attached', 0), ('unknown', 'p', 'available', 'detached', 0);
      ${attachments} ('1', 'moved', 'a', 0), ('2', 'gone', 'a', 0); ${transfer(0)}`,
    live: `${volumes} ('moved', 'p', 'in-use', 'attached', 0), ('given', 'q', 'available', 'detached', 0),
        ('gone', 'p', 'deleted', 'detached', 1), ('new', 'p', 'in-use', 'attached', 0), ('idle', 'p', 'available', 'detached', 0);
      ${attachments} ('1', 'moved', 'a', 1), ('2', 'gone', 'a', 1), ('3', 'moved', 'b', 0), ('4', 'new', 'b', 0); ${transfer(1)}`,
    query: `SELECT CONCAT_WS(' ', volumes.id, project_id, status, instance_uuid) FROM volumes
      LEFT JOIN volume_attachment ON volume_id = volumes.id AND NOT volume_attachment.deleted ORDER BY 1;
      SELECT id FROM transfers WHERE NOT deleted`,
  });
  assert.deepEqual(lines, [
    "given q available",
    "gone p available",
    "moved p in-use b",
    "new p in-use b",
    "unknown p maintenance",
  ]);
});

test("Images keep their visibility, members and deactivation", async () => {
  const images = "INSERT images (id, visibility, status, deleted) VALUES";
  const members = "INSERT image_members (id, image_id, member, deleted) VALUES";
  const lines = await safeguard("glance", {
    restored: `${images} ('hidden', 'public', 'active', 0), ('shared', 'shared', 'active', 0), ('unknown', 'community', 'active', 0);
      ${members} (1, 'shared', 'former', 0)`,
    live: `${images} ('hidden', 'private', 'deactivated', 0), ('shared', 'shared', 'active', 0);
      ${members} (1, 'shared', 'former', 1), (2, 'shared', 'new', 0)`,
    query: `SELECT CONCAT_WS(' ', id, visibility, status) FROM images ORDER BY 1;
      SELECT member FROM image_members WHERE NOT deleted`,
  });
  assert.deepEqual(lines, [
    "hidden private deactivated",
    "shared shared active",
    "unknown private active",
    "new",
  ]);
});

test("Networks keep their sharing, and security group rules that return are listed", async () => {
  const share = (project) =>
    `INSERT networks (id, name) VALUES ('n', 'lab'); INSERT securitygroups (id, name) VALUES ('g', 'web');
    INSERT networkrbacs (id, object_id, target_project, action) VALUES ('${project}', 'n', '${project}', 'access_as_shared');`;
  const rules = `INSERT securitygrouprules
    (id, standard_attr_id, security_group_id, direction, ethertype, protocol, port_range_min, port_range_max) VALUES`;
  const rule = (id, port) => `('${id}', ${port}, 'g', 'ingress', 'IPv4', 'tcp', ${port}, ${port})`;
  const lines = await safeguard("neutron", {
    restored: `${share("former")} ${rules} ${rule("ssh", 22)}, ${rule("web", 80)}`,
    live: `${share("new")} ${rules} ${rule("recreated", 80)}`,
    query: `SELECT target_project FROM networkrbacs; ${findings}`,
  });
  assert.deepEqual(lines, [
    "new",
    "frozen / sharing of a network / n:former:access_as_shared / lab",
    "reopened / security group rule / ssh / web: ingress IPv4 tcp 22-22 anywhere",
  ]);
});

test("Secrets that were stored since stay, also where Barbican has numbered their project anew", async () => {
  const secret = (id, project) => `INSERT projects (id, external_id) VALUES ('${project}', 'keystone');
    INSERT kek_data (id, project_id) VALUES ('${id}', '${project}'); INSERT secrets (id, project_id) VALUES ('${id}', '${project}');
    INSERT encrypted_data (id, secret_id, kek_id) VALUES ('${id}', '${id}', '${id}')`;
  const lines = await safeguard("barbican", {
    restored: secret("old", "first"),
    live: secret("new", "second"),
    query: `SELECT secrets.id, external_id FROM secrets JOIN projects ON projects.id = secrets.project_id
      JOIN encrypted_data ON secret_id = secrets.id JOIN kek_data ON kek_data.id = kek_id ORDER BY 1`,
  });
  assert.deepEqual(lines, ["new\tkeystone", "old\tkeystone"]);
});

test("Secrets keep their ACLs", async () => {
  const acl = (reader, projectAccess) => `INSERT secrets (id) VALUES ('s');
    INSERT secret_acls (id, secret_id, operation, project_access) VALUES ('acl', 's', 'read', ${projectAccess});
    INSERT secret_acl_users (id, acl_id, user_id) VALUES ('${reader}', 'acl', '${reader}')`;
  const query =
    "SELECT project_access, user_id FROM secret_acls JOIN secret_acl_users ON acl_id = secret_acls.id";
  assert.deepEqual(await safeguard("barbican", { restored: acl("former", 1), live: acl("new", 0), query }), [
    "0\tnew",
  ]);
});

test("A transferred zone keeps its owner, with its records", async () => {
  const zone = (owner) => `INSERT zones (id, tenant_id) VALUES ('z', '${owner}');
    INSERT recordsets (id, zone_id, tenant_id) VALUES ('r', 'z', '${owner}')`;
  const query =
    "SELECT zones.tenant_id, recordsets.tenant_id FROM zones JOIN recordsets ON zone_id = zones.id";
  assert.deepEqual(await safeguard("designate", { restored: zone("p"), live: zone("q"), query }), ["q\tq"]);
});

test("Blazar does not end a lease again that has ended or was deleted", async () => {
  const lease = (id, status) => `INSERT leases (id, status) VALUES ('${id}', '${status}');
    INSERT events (id, lease_id, time, status) VALUES ('${id}', '${id}', '2020-01-01', 'UNDONE');
    INSERT reservations (id, lease_id, status) VALUES ('${id}', '${id}', 'active');`;
  const due = await safeguard("blazar", {
    restored: `${lease("ended", "ACTIVE")} ${lease("deleted", "ACTIVE")} ${lease("running", "ACTIVE")} DO 0`,
    live: `${lease("ended", "TERMINATED")} ${lease("running", "ACTIVE")} DO 0`,
    query: `SELECT id FROM events WHERE status = 'UNDONE' AND time < NOW();
      SELECT id FROM reservations WHERE status <> 'deleted'`,
  });
  assert.deepEqual(due, ["running", "running"]);
});

test("CloudKitty keeps what it has rated since", async () => {
  const rated = (
    ...days
  ) => `INSERT rated_data_frames (tenant_id, \`begin\`) VALUES ${days.map((day) => `('p', '2030-01-0${day}')`)};
    INSERT cloudkitty_storage_states (identifier, last_processed_timestamp) VALUES ('p', '2030-01-0${days.at(-1)}')`;
  const days = await safeguard("cloudkitty", {
    restored: rated(1),
    live: rated(1, 2),
    query:
      "SELECT DAY(`begin`) FROM rated_data_frames; SELECT DAY(last_processed_timestamp) FROM cloudkitty_storage_states",
  });
  assert.deepEqual(days, ["1", "2", "2"]);
});

test("Masakari repeats no notification that has ended, or that it cannot verify", async () => {
  const insert = "INSERT notifications (notification_uuid, status) VALUES";
  const statuses = await safeguard("masakari", {
    restored: `${insert} ('ended', 'new'), ('unknown', 'error')`,
    live: `${insert} ('ended', 'finished')`,
    query: "SELECT status FROM notifications ORDER BY notification_uuid",
  });
  assert.deepEqual(statuses, ["finished", "ignored"]);
});
