import assert from "node:assert/strict";
import { eventually } from "../cloud";
import { type Case, expect, type Session, uniqueName } from "./cases";
import { createImage, createVolume, remove, untilMatches, upload } from "./resources";

const volumeVersion = { "openstack-api-version": "volume 3.54" };

export const storageCases: Case[] = [
  {
    name: "OSSA-2026-004, OSSA-2026-038: Glance imports from no URL",
    type: "image",
    async run({ alice }, defer) {
      const { path } = await createImage(alice, defer);
      const importBy = (method: object) => alice.call("image", `POST ${path}/import`, { method });
      const refusal = await importBy({ name: "web-download", uri: `${alice.urls.image}/healthcheck` });
      assert.equal(refusal.status, 400);
      assert.match(refusal.text, /Unknown import method name/);
      await upload(alice, `${path}/stage`, Buffer.alloc(1024));
      await expect(202, importBy({ name: "glance-direct" }));
      await untilMatches(alice, "image", path, /"status": "active"/);
    },
  },
  {
    name: "OSSA-2026-061: only an administrator changes an image's owner",
    type: "image",
    async run({ admin, alice, aliceElsewhere }, defer) {
      const { path } = await createImage(alice, defer);
      const add = ({ call }: Session, field: string, value: string | null) =>
        call("image", `PATCH ${path}`, [{ op: "add", path: `/${field}`, value }], {
          "content-type": "application/openstack-images-v2.1-json-patch",
        });
      defer(() => expect(200, add(admin, "owner", alice.project)));
      await expect(403, add(alice, "owner", aliceElsewhere.project));
      await expect(403, add(alice, "owner", null));
      await expect(200, add(alice, "os_distro", "debian"));
      assert.equal(
        (await expect(200, add(admin, "owner", aliceElsewhere.project))).owner,
        aliceElsewhere.project,
      );
    },
  },
  {
    name: "OSSA-2026-045: Cinder lists only the project's own messages",
    type: "volumev3",
    async run({ admin, alice, aliceElsewhere }, defer) {
      const unschedulable = { name: uniqueName(), extra_specs: { volume_backend_name: "none" } };
      const type = (await expect(200, admin.call("volumev3", "POST /types", { volume_type: unschedulable })))
        .volume_type;
      defer(() => remove(admin, "volumev3", `/types/${type.id}`));
      await createVolume(alice, defer, { volume_type: type.id });
      const messagesOf = async ({ call }: Session): Promise<{ id: string }[]> =>
        (await expect(200, call("volumev3", "GET /messages", undefined, volumeVersion))).messages;
      await eventually(
        "the scheduler leaves a message",
        60,
        async () => (await messagesOf(alice)).length > 0,
      );
      for (const { id } of await messagesOf(alice))
        defer(() => remove(alice, "volumev3", `/messages/${id}`, volumeVersion));
      assert.deepEqual(await messagesOf(aliceElsewhere), []);
    },
  },
  {
    name: "OSSA-2026-051: Cinder refuses a path as an iSCSI initiator",
    type: "volumev3",
    // Upstream's fix is in the LIO target, which only an LVM backend has.
    until: "2025.2",
    async run({ alice }, defer) {
      const id = await createVolume(alice, defer);
      await untilMatches(alice, "volumev3", `/volumes/${id}`, /"status": "available"/);
      const act = (action: string, initiator: string) =>
        alice.call("volumev3", `POST /volumes/${id}/action`, { [action]: { connector: { initiator } } });
      await expect(400, act("os-initialize_connection", "../advisory"));
      const attachment = { volume_uuid: id, connector: { initiator: "../advisory" } };
      await expect(400, alice.call("volumev3", "POST /attachments", { attachment }, volumeVersion));
      await expect(200, act("os-initialize_connection", "iqn.2026-01.test.genestack:advisory"));
      await expect(202, act("os-terminate_connection", "iqn.2026-01.test.genestack:advisory"));
    },
  },
];
