// @spoils
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { up } from "../../local/up";
import { type Api, apiAs } from "../support/api";
import { assertVerified, localCeph, writeOverlay } from "../support/ceph";
import { kubectl, namespace, pulumi } from "../support/cloud";
import {
  attach,
  backUpAndRestore,
  boot,
  checksum,
  createVolume,
  fill,
  imageNamed,
  type Instance,
  ssh,
  untilActive,
  untilStatus,
} from "../support/instances";
import { runInCeph } from "../../local/ceph/daemons";

/* Ceph is added to a running cloud that has an image, an instance and a volume, as docs/configure/ceph.md describes. */

let api: Api;
let instance: Instance;
let oldVolume: string;
let written: string;

const byName = {
  type: "rbd",
  pool: "volumes",
  user: "cinder",
  secret: "ceph-cinder",
  monitors: localCeph.monitors,
  secretUuid: "457eb676-33da-42ec-9a8c-9293d545c337",
};
const cinder = { backends: { files: { type: "files", size: "20Gi" }, "by-name": byName } };

const libvirtPods = () =>
  kubectl("get", "pods", "-n", namespace, "-l", "app.kubernetes.io/component=libvirt", "-o", "name");
const deploy = (config: object) =>
  up({ stack: "aio", cluster: "local", overlay: writeOverlay("aio", config) });
const act = (action: object) => api("compute", `POST /servers/${instance.id}/action`, action);

before(async () => {
  api = await apiAs();
  instance = await boot(api, { imageRef: (await imageNamed(api, "tiny")).id }, "m1.tiny");
  await ssh(instance, "echo kept >/root/file; sync");
  oldVolume = await createVolume(api);
  await attach(api, instance, oldVolume);
  written = await fill(instance, "/dev/vdb");
});

test("The preview refuses missing keyrings, and names the instance that would lose its disk", async () => {
  const { code, stdout } = await pulumi(["preview"], { "genestack:ceph": localCeph });
  assert.notEqual(code, 0);
  assert.match(stdout, /the Secret ceph-glance with the key keyring is missing/);
  assert.match(stdout, new RegExp(`would lose theirs: ${instance.id}`));
});

test("Without instance disks, Ceph is added, and the running libvirt attaches its volumes", async () => {
  const pods = await libvirtPods();
  await deploy({
    "genestack:ceph": { ...localCeph, instances: { enabled: false } },
    "genestack:cinder": cinder,
  });
  assert.equal(await libvirtPods(), pods);
  const volume = await createVolume(api, { volume_type: "by-name" });
  await attach(api, instance, volume);
  const data = await fill(instance, "/dev/vdc");
  await attach(api, instance, await backUpAndRestore(api, volume));
  assert.equal(await checksum(instance, "/dev/vdd"), data);
  await api("compute", `DELETE /servers/${instance.id}/os-volume_attachments/${volume}`);
  await untilStatus(api, "block-storage", `/volumes/${volume}`, "available");
});

test("Shelving moves the instance's disk into Ceph, and its old volume stays usable", async () => {
  await act({ shelve: null });
  await untilStatus(api, "compute", `/servers/${instance.id}`, "SHELVED_OFFLOADED");
  await deploy({ "genestack:ceph": { monitors: localCeph.monitors }, "genestack:cinder": cinder });
  await act({ unshelve: null });
  await untilActive(api, instance.id);
  assert.match(await runInCeph("rbd", "ls", "vms"), new RegExp(instance.id));
  assert.equal(await ssh(instance, "cat /root/file"), "kept");
  assert.equal(await checksum(instance, "/dev/vdb"), written);
  await assertVerified();
});

test("A retype moves an old volume into Ceph", async () => {
  const path = `/volumes/${oldVolume}`;
  await api("compute", `DELETE /servers/${instance.id}/os-volume_attachments/${oldVolume}`);
  await untilStatus(api, "block-storage", path, "available");
  await api("block-storage", `POST ${path}/action`, {
    "os-retype": { new_type: "ceph", migration_policy: "on-demand" },
  });
  const volume = await untilStatus(api, "block-storage", path, "available");
  assert.equal(volume.volume_type, "ceph");
  const name = `volumes/volume-${volume["os-vol-mig-status-attr:name_id"] ?? oldVolume}`;
  assert.equal(
    (await runInCeph("sh", "-c", `rbd export ${name} - | head -c 4194304 | sha256sum`)).trim(),
    written,
  );
});

test("Object storage leaves the service catalog with its setting", async () => {
  assert.doesNotMatch(JSON.stringify(await api("identity", "GET /services")), /object-store/);
  assert.equal((await api("identity", "GET /users?name=ceph-rgw")).users[0].enabled, false);
});
