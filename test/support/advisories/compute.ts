import assert from "node:assert/strict";
import { sql } from "../cloud";
import { type Case, expect, type Session, uniqueName, type Users } from "./cases";
import { createImage, createVolume, type Defer, remove, untilMatches, upload } from "./resources";

/** The first that reimages a boot volume. */
const version = { "x-openstack-nova-api-version": "2.93" };

const active = /"status": "ACTIVE".*"OS-EXT-STS:task_state": null/s;

async function imageWith(owner: Session, defer: Defer, format: string, data: Buffer): Promise<string> {
  const { id, path } = await createImage(owner, defer, format);
  await upload(owner, `${path}/file`, data);
  return id;
}

/** The header of a qcow2 image whose virtual size is 2 GiB. */
function largeQcow2(): Buffer {
  const header = Buffer.alloc(1024);
  header.write("QFI\xfb", "latin1");
  header.writeUInt32BE(2, 4);
  header.writeUInt32BE(16, 20);
  header.writeBigUInt64BE(2n << 30n, 24);
  return header;
}

/** Boots one of Alice's instances, without a network. */
async function boot({ admin, alice }: Users, defer: Defer, fields: object, hints?: object): Promise<string> {
  const tiny = { name: uniqueName(), ram: 64, vcpus: 1, disk: 1 };
  const { flavor } = await expect(200, admin.call("compute", "POST /flavors", { flavor: tiny }));
  defer(() => remove(admin, "compute", `/flavors/${flavor.id}`));
  const server = { name: uniqueName(), flavorRef: flavor.id, networks: "none", ...fields };
  const body = { server, "os:scheduler_hints": hints };
  const { id } = (await expect(202, alice.call("compute", "POST /servers", body, version))).server;
  defer(() => remove(alice, "compute", `/servers/${id}`));
  await untilMatches(alice, "compute", `/servers/${id}`, active);
  return id;
}

export const computeCases: Case[] = [
  {
    name: "OSSA-2026-022: an internal scheduler hint does not bypass Placement",
    type: "compute",
    async run(users, defer) {
      const imageRef = await imageWith(users.alice, defer, "raw", Buffer.alloc(1 << 20));
      const id = await boot(users, defer, { imageRef }, { _nova_check_type: "rebuild" });
      const { allocations } = await expect(200, users.admin.call("placement", `GET /allocations/${id}`));
      assert.notDeepEqual(allocations, {});
    },
  },
  {
    name: "OSSA-2026-055: a failed rebuild leaves no stale volume connection, and can be repeated",
    type: "compute",
    async run(users, defer) {
      const { admin, alice } = users;
      const imageRef = await imageWith(alice, defer, "raw", Buffer.alloc(1 << 20));
      const tooLarge = await imageWith(alice, defer, "qcow2", largeQcow2());
      const volumes = [await createVolume(alice, defer, { imageRef }), await createVolume(alice, defer)];
      for (const uuid of volumes)
        await untilMatches(alice, "volumev3", `/volumes/${uuid}`, /"status": "available"/);
      const block_device_mapping_v2 = volumes.map((uuid, index) => ({
        uuid,
        source_type: "volume",
        destination_type: "volume",
        boot_index: index === 0 ? 0 : -1,
      }));
      const id = await boot(users, defer, { block_device_mapping_v2 });
      const connectionsAfterRebuild = async (image: string, outcome: RegExp): Promise<number> => {
        await expect(
          202,
          alice.call("compute", `POST /servers/${id}/action`, { rebuild: { imageRef: image } }, version),
        );
        await untilMatches(alice, "compute", `/servers/${id}`, outcome);
        return Number(
          await sql(
            `SELECT COUNT(connection_info) FROM nova.block_device_mapping WHERE instance_uuid = '${id}'`,
          ),
        );
      };
      assert.equal(
        await connectionsAfterRebuild(tooLarge, /"status": "ERROR".*"OS-EXT-STS:task_state": null/s),
        0,
      );
      // The failure leaves the volumes reserved, and Nova refuses to rebuild until an administrator resets them.
      const reset = { "os-reset_status": { status: "in-use" } };
      for (const uuid of volumes)
        await expect(202, admin.call("volumev3", `POST /volumes/${uuid}/action`, reset));
      assert.equal(await connectionsAfterRebuild(imageRef, active), 2);
    },
  },
];
