// @spoils
// @timeout 5400
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { before, test } from "node:test";
import { parse } from "yaml";
import { attempt } from "../../lib/run";
import { authorityFile } from "../../local/authorities";
import { cloudsFile } from "../../local/environment";
import { guestImage } from "../../local/guest-image";
import { type Api, apiAs } from "../support/api";
import { createImage, eventually, kubectl, namespace, sql } from "../support/cloud";
import * as guests from "../support/instances";
import { genestack, inProject, storeSecret, takeBackup } from "../support/operator";
import { send } from "../support/requests";

/* One backup, the changes of an ordinary week, and a restore that is killed. Each test builds on the previous one. */

const [oldPassword, newPassword] = ["Old-password-1", "New-password-2"];
const ids: Record<string, string> = {};
let backup: string;
let credential: { id: string; secret: string };
let revokedToken: string;
let checksum: string;
let readSecret: () => Promise<string>;
let beforeRestore: string;
let a: guests.Instance;
let b: guests.Instance;

/** A restore revokes the tokens of users whose credentials it freezes, so each call logs in. */
const api: Api = async (...call) => (await apiAs())(...call);

function tokens(request: Parameters<typeof send>[1]) {
  const url = parse(readFileSync(cloudsFile, "utf8")).clouds.genestack.auth.auth_url;
  return send(`${url}/auth/tokens`, { ...request, ca: readFileSync(authorityFile) });
}

function logIn(name: string, password = oldPassword, project?: string) {
  const identity = { methods: ["password"], password: { user: { id: ids[name], password } } };
  return tokens({ body: { auth: { identity, scope: project && { project: { id: ids[project] } } } } });
}

const logInWithCredential = () =>
  tokens({
    body: { auth: { identity: { methods: ["application_credential"], application_credential: credential } } },
  });

const statusOfToken = async (token: string) =>
  (await tokens({ headers: { "x-auth-token": token, "x-subject-token": token } })).status;

const volume = async (name: string) => (await api("block-storage", `GET /volumes/${ids[name]}`)).volume;
const server = async (name: string) => (await api("compute", `GET /servers/${ids[name]}`)).server;
const attachedTo = async (name: string) => (await volume(name)).attachments.map(({ server_id }) => server_id);

const boot = async (name: string, image: string) =>
  guests.boot(api, { name, imageRef: (await guests.imageNamed(api, image)).id }, "m1.tiny");

async function hardReboot(name: string) {
  await api("compute", `POST /servers/${ids[name]}/action`, { reboot: { type: "HARD" } });
  await guests.untilActive(api, ids[name]!);
}

const readChecksum = () => guests.checksum(b, "/dev/vdb");

const inLibvirt = (script: string) =>
  kubectl("exec", "-n", namespace, "daemonset/nova-libvirt", "-c", "libvirt", "--", "sh", "-ec", script);

/** The tables that the changes below touch, without the columns that running services update. */
const records = () =>
  sql(`CHECKSUM TABLE keystone.project, keystone.password, keystone.assignment, keystone.application_credential,
      keystone.revocation_event, neutron.securitygrouprules, neutron.networks, barbican.secrets, barbican.encrypted_data,
      glance.images, cinder.volume_attachment, cinder.transfers, nova_api.instance_mappings;
    SELECT id, enabled FROM keystone.user ORDER BY 1;
    SELECT id, project_id, status, attach_status FROM cinder.volumes ORDER BY 1;
    SELECT uuid, host, locked, deleted FROM nova.instances ORDER BY 1;
    SELECT id, instance_uuid, volume_id, deleted FROM nova.block_device_mapping ORDER BY 1`);

const itemsOf = (findings, outcome: string, kind: string): string[] =>
  findings.find((one) => one.outcome === outcome && one.kind === kind)?.items.map(({ id }) => id) ?? [];

async function createAccounts() {
  const admin = await apiAs();
  const [member] = (await admin("identity", "GET /roles?name=member")).roles;
  for (const name of ["team", "other"])
    ids[name] = (await admin("identity", "POST /projects", { project: { name } })).project.id;
  for (const name of ["changed", "disabled", "automated", "revoked", "teammate"]) {
    ids[name] = (await admin("identity", "POST /users", { user: { name, password: oldPassword } })).user.id;
    const project = name === "teammate" ? ids.team : ids.other;
    await admin("identity", `PUT /projects/${project}/users/${ids[name]}/roles/${member.id}`);
  }
  const automated = await apiAs({ username: "automated", password: oldPassword, project_name: "other" });
  const path = `/users/${ids.automated}/application_credentials`;
  const created = await automated("identity", `POST ${path}`, { application_credential: { name: "ci" } });
  credential = { id: created.application_credential.id, secret: created.application_credential.secret };
  revokedToken = (await logIn("revoked")).headers["x-subject-token"] as string;
}

async function createResources() {
  a = await boot("a", "tiny");
  b = await boot("b", "tiny");
  [ids.a, ids.b] = [a.id, b.id];
  for (const name of ["moved", "transferred"]) ids[name] = await guests.createVolume(api, { name });
  await guests.attach(api, a, ids.moved!);
  const { security_group } = await api("network", "POST /v2.0/security-groups", {
    security_group: { name: "closed" },
  });
  const rule = { security_group_id: security_group.id, direction: "ingress", protocol: "tcp" };
  ids.rule = (
    await api("network", "POST /v2.0/security-group-rules", { security_group_rule: rule })
  ).security_group_rule.id;
}

async function revokeAccess() {
  const admin = await apiAs();
  await admin("identity", `PATCH /users/${ids.changed}`, { user: { password: newPassword } });
  await admin("identity", `PATCH /users/${ids.disabled}`, { user: { enabled: false } });
  const automated = await apiAs({ username: "automated", password: oldPassword, project_name: "other" });
  await automated("identity", `DELETE /users/${ids.automated}/application_credentials/${credential.id}`);
  await tokens({
    method: "DELETE",
    headers: { "x-auth-token": revokedToken, "x-subject-token": revokedToken },
  });
  await admin("identity", `DELETE /users/${ids.teammate}`);
  await admin("identity", `DELETE /projects/${ids.team}`);
  await admin("network", `DELETE /v2.0/security-group-rules/${ids.rule}`);
}

async function moveData() {
  // Its guest must have booted to let go of the disk.
  await guests.ssh(a, "true");
  await api("compute", `DELETE /servers/${ids.a}/os-volume_attachments/${ids.moved}`);
  await guests.untilStatus(api, "block-storage", `/volumes/${ids.moved}`, "available");
  await guests.attach(api, b, ids.moved!);
  checksum = await guests.fill(b, "/dev/vdb");

  const { transfer } = await api("block-storage", "POST /os-volume-transfer", {
    transfer: { volume_id: ids.transferred },
  });
  const recipient = await apiAs({ username: "automated", password: oldPassword, project_name: "other" });
  await recipient("block-storage", `POST /os-volume-transfer/${transfer.id}/accept`, {
    accept: { auth_key: transfer.auth_key },
  });

  await createImage("later", await guestImage());
  ids.orphan = (await boot("orphan", "later")).id;
  readSecret = await storeSecret("stored after the backup");
}

before(async () => {
  await createAccounts();
  await createResources();
  backup = await takeBackup();
  await revokeAccess();
  await moveData();
  beforeRestore = await records();
});

test("Before it asks, the restore counts what it keeps and freezes, and lists the rule that it reopens", async () => {
  const { stdout, stderr } = await attempt("genestack", ["restore", backup], inProject);
  assert.match(stderr, /Using stack "aio"[^]*stdin is not a terminal/);
  assert.match(stdout, /^Kept as it is now:\n[^]*^ {2}password: 1$/m, stdout + stderr);
  assert.match(stdout, new RegExp(`^Frozen:\n[^]*^  user: 1\n    ${ids.teammate} teammate$`, "m"));
  assert.match(
    stdout,
    new RegExp(`^Reopened:\n  security group rule: 1\n    ${ids.rule} closed: ingress`, "m"),
  );
  assert.equal(await records(), beforeRestore);
});

test("A killed restore is reported, and the rerun continues it without a second backup", async () => {
  const restore = spawn("genestack", ["restore", backup, "--yes"], {
    cwd: inProject.cwd,
    stdio: "ignore",
    detached: true,
  });
  const pods = [
    "get",
    "pods",
    "-n",
    namespace,
    "-l",
    "app.kubernetes.io/component=direct-restore",
    "-o",
    "name",
  ];
  await eventually(
    "the restore has begun",
    290,
    async () => (await kubectl(...pods, "--field-selector=status.phase=Pending")) !== "",
  );
  process.kill(-restore.pid!, "SIGKILL");
  await once(restore, "exit");

  const problem = new RegExp(`the restore of ${backup} is unfinished.*\n.*genestack restore ${backup}`);
  const check = await attempt("genestack", ["check"], inProject);
  assert.equal(check.code, 1);
  assert.match(check.stdout, problem);
  assert.match((await attempt("genestack", ["backup", "list"], inProject)).stderr, problem);

  const { code, stdout, stderr } = await attempt(
    "genestack",
    ["restore", backup, "--yes", "--json"],
    inProject,
  );
  assert.equal(code, 0, stderr);
  assert.match(stderr, /continues without another backup/);
  const { findings } = JSON.parse(stdout);
  assert.deepEqual(itemsOf(findings, "kept", "owner of a volume"), [ids.transferred]);
  assert.deepEqual(itemsOf(findings, "frozen", "application credential"), [credential.id]);
  const listed = await attempt("genestack", ["backup", "list"], inProject);
  assert.equal(listed.stdout.match(new RegExp(`before the restore of ${backup}`, "g"))?.length, 1);
  assert.doesNotMatch(listed.stderr, /unfinished/);
});

test("Revoked access stays revoked", async () => {
  const refused = [
    await logIn("changed"),
    await logIn("disabled"),
    await logInWithCredential(),
    await logIn("teammate"),
  ];
  assert.deepEqual(
    [...refused.map(({ status }) => status), await statusOfToken(revokedToken)],
    Array(5).fill(401),
  );
  assert.equal((await logIn("changed", newPassword, "other")).status, 201);
});

test("The transferred volume has its new owner, and the secret is still there", async () => {
  assert.equal((await volume("transferred"))["os-vol-tenant-attr:tenant_id"], ids.other);
  assert.equal(await readSecret(), "stored after the backup");
});

test("A project that was deleted with its user and roles is usable after one command", async () => {
  await genestack("unfreeze", "team", "--yes");
  const teammate = await apiAs({ username: "teammate", password: oldPassword, project_name: "team" });
  assert.deepEqual((await teammate("compute", "GET /servers")).servers, []);
  assert.equal((await logInWithCredential()).status, 401);
});

test("The moved volume is attached to its real instance only, and has its data", async () => {
  assert.deepEqual(await attachedTo("moved"), [ids.b]);
  await assert.rejects(api("block-storage", `DELETE /volumes/${ids.moved}`), /status 400/);
  for (const name of ["a", "b"]) await hardReboot(name);
  assert.doesNotMatch(await inLibvirt(`virsh dumpxml ${ids.a}`), new RegExp(ids.moved!));
  assert.equal(await readChecksum(), checksum);
});

test("The orphan survives a pass of the image cache, and a hard stop and start", async () => {
  const base = "/var/lib/nova/instances/_base";
  const unused = `${base}/${"0".repeat(40)}`;
  const compute = ["-n", namespace, "daemonset/nova-compute"];
  const inCompute = (script: string) =>
    kubectl("exec", ...compute, "-c", "compute", "--", "sh", "-ec", script);
  await inCompute(`touch ${unused}; touch --date='2 days ago' ${base}/*`);
  await kubectl("set", "env", ...compute, "-c", "compute", "OS_IMAGE_CACHE__MANAGER_INTERVAL=15");
  await eventually("a pass has removed the unused file", 600, () =>
    inCompute(`test ! -e ${unused} && echo removed`),
  );
  await eventually("it has kept the orphan's", 60, async () =>
    /Keeping \S+, which backs a disk/.test(await kubectl("logs", ...compute, "-c", "compute")),
  );
  const state = await inLibvirt(
    `virsh destroy ${ids.orphan}; virsh start ${ids.orphan}; virsh domstate ${ids.orphan}`,
  );
  assert.match(state, /^running$/m);
});

test("The undo returns the databases to their state before the restore", async () => {
  assert.notEqual(await records(), beforeRestore);
  await genestack("restore", "--undo", "--yes");
  assert.equal(await records(), beforeRestore);
  assert.equal((await server("orphan")).name, "orphan");
  assert.equal((await genestack("unfreeze")).trim(), "Nothing is frozen.");
});

test("With the current databases dropped, the restore succeeds and lists what it froze", async () => {
  const databases = "keystone nova nova_api nova_cell0 placement cinder glance neutron barbican heat".split(
    " ",
  );
  await sql(databases.map((name) => `DROP DATABASE ${name};`).join(""));
  const { findings } = JSON.parse(await genestack("restore", backup, "--yes", "--json"));

  assert.ok(itemsOf(findings, "unverified", "database").includes("keystone"));
  for (const [kind, name] of Object.entries({ user: "disabled", instance: "a", volume: "moved" }))
    assert.ok(itemsOf(findings, "frozen", kind).includes(ids[name]!), `${kind} ${name}`);
  assert.equal((await logIn("disabled")).status, 401);
  assert.equal(await statusOfToken(revokedToken), 401);
  await assert.rejects(api("block-storage", `DELETE /volumes/${ids.transferred}`), /status 400/);
});

test("Unfreezing everything leaves out the volume and the instance that contradict libvirt", async () => {
  const { conflicts } = JSON.parse(await genestack("unfreeze", "--all", "--yes", "--json"));
  assert.deepEqual(
    conflicts.map(({ id }) => id),
    [ids.moved, ids.a],
  );
  assert.deepEqual([(await volume("moved")).status, (await server("a")).locked], ["maintenance", true]);
  assert.deepEqual([(await volume("transferred")).status, (await server("b")).locked], ["available", false]);
  assert.equal((await logIn("teammate", oldPassword, "team")).status, 201);
  assert.equal(await readChecksum(), checksum);
});
