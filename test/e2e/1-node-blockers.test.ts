import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { connect } from "../../cli/nodes/openstack";
import { type Api, apiAs } from "../support/api";
import { eventually, sql } from "../support/cloud";
import { attach, createVolume, flavorNamed, imageNamed, untilStatus } from "../support/instances";
import { createMember, deleteMember, type Member } from "../support/member";

/* What `genestack node` reads from the real APIs about a tenant's instance. */

let admin: Api;
let owner: Api;
let member: Member;
let type: string;
let volume: string;
let instance: any;

const readNode = async () => (await connect(instance["OS-EXT-SRV-ATTR:host"], 60))();
const readInstance = async () => (await readNode()).instances.find(({ id }) => id === instance.id);
const setState = (state: string) =>
  sql(`UPDATE nova.instances SET vm_state = '${state}' WHERE uuid = '${instance.id}'`);

before(async () => {
  admin = await apiAs();
  member = await createMember("node-blockers");
  owner = await apiAs({ username: member.user, password: member.password, project_name: member.project });
  type = (await admin("block-storage", "POST /types", { volume_type: { name: member.project } })).volume_type
    .id;
  await admin("block-storage", `POST /types/${type}/encryption`, {
    encryption: { provider: "luks", control_location: "front-end", cipher: "aes-xts-plain64", key_size: 256 },
  });
  const server = {
    name: "tenant",
    flavorRef: (await flavorNamed(owner, "m1.tiny")).id,
    imageRef: (await imageNamed(owner, "tiny")).id,
    networks: "none",
  };
  const path = `/servers/${(await owner("compute", "POST /servers", { server })).server.id}`;
  await untilStatus(owner, "compute", path, "ACTIVE");
  await owner("compute", `POST ${path}/action`, { "os-stop": null });
  await untilStatus(owner, "compute", path, "SHUTOFF");
  instance = (await admin("compute", `GET ${path}`)).server;
});

after(async () => {
  await owner("compute", `DELETE /servers/${instance.id}`);
  await untilStatus(owner, "block-storage", `/volumes/${volume}`, "available");
  await owner("block-storage", `DELETE /volumes/${volume}`);
  await eventually("the type is deleted", 60, () =>
    admin("block-storage", `DELETE /types/${type}`).then(() => true),
  );
  await deleteMember(member);
});

test("A stopped instance is not migrated once it has a key that the administrator cannot read", async () => {
  assert.equal((await readInstance())!.step, "cold-migrate");

  volume = await createVolume(owner, { volume_type: type });
  await attach(owner, instance, volume);

  assert.match((await readInstance())!.blocker!, new RegExp(`keys are in project ${instance.tenant_id}`));
  const key = (await sql(`SELECT encryption_key_id FROM cinder.volumes WHERE id = '${volume}'`)).trim();
  await assert.rejects(admin("key-manager", `GET /v1/secrets/${key}/payload`), /status 403/);
});

test("A soft-deleted instance is found, although Nova does not list it on the node", async (context) => {
  await setState("soft-delete");
  context.after(() => setState("stopped"));

  const { instances, softDeleted } = await readNode();

  assert.ok(instances.every(({ id }) => id !== instance.id));
  assert.deepEqual(softDeleted, [instance.id]);
});

test("The only member of an affinity group is not migrated", async (context) => {
  const { server_group } = await owner("compute", "POST /os-server-groups", {
    server_group: { name: "together", policy: "affinity" },
  });
  context.after(() => owner("compute", `DELETE /os-server-groups/${server_group.id}`));
  // No API adds an existing instance to a group.
  await sql(`INSERT INTO nova_api.instance_group_member (instance_uuid, group_id)
    SELECT '${instance.id}', id FROM nova_api.instance_groups WHERE uuid = '${server_group.id}'`);

  assert.match((await readInstance())!.blocker!, new RegExp(`^affinity group ${server_group.id}`));
});
