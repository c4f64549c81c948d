import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Api, apiAs } from "../support/api";
import { endpoints } from "../support/cloud";
import { asAdministrator, submitInSkyline } from "../support/dashboards";
import {
  attach,
  boot,
  createVolume,
  deleteInstance,
  imageNamed,
  type Instance,
  ssh,
  untilStatus,
} from "../support/instances";

/* What the APIs accept, the cloud does. What it cannot do, they refuse at once. */

let api: Api;
let imageRef: string;
let flavor: string;
let instance: Instance;
const volumes: string[] = [];

const ephemeral = (format: string) => ({
  source_type: "blank",
  destination_type: "local",
  boot_index: -1,
  volume_size: 1,
  guest_format: format,
});

const withEphemeral = (...formats: string[]) => ({
  imageRef,
  block_device_mapping_v2: [
    { source_type: "image", destination_type: "local", boot_index: 0, uuid: imageRef },
    ...formats.map(ephemeral),
  ],
});

before(async () => {
  api = await apiAs();
  imageRef = (await imageNamed(api, "tiny")).id;
  const sizes = { vcpus: 1, ram: 256, disk: 1, "OS-FLV-EXT-DATA:ephemeral": 2 };
  flavor = (await api("compute", "POST /flavors", { flavor: { name: "scratch", ...sizes } })).flavor.id;
  instance = await boot(api, { name: "first", ...withEphemeral("xfs", "ext4") }, "scratch");
});

after(async () => {
  await api("compute", `DELETE /flavors/${flavor}`);
  await deleteInstance(api, instance);
  for (const id of volumes.reverse()) {
    await untilStatus(api, "block-storage", `/volumes/${id}`, "available");
    await api("block-storage", `DELETE /volumes/${id}?cascade=true`);
  }
});

const bytesOf = (disk: string, offset: number, count: number) =>
  ssh(instance, `dd if=${disk} bs=1 skip=${offset} count=${count} 2>/dev/null | od -An -tx1`);

test("each ephemeral disk has the file system that was asked for, also beside another of its size", async () => {
  assert.equal(await bytesOf("/dev/vdb", 0, 4), "58 46 53 42", "the magic number of XFS");
  assert.equal(await bytesOf("/dev/vdc", 1080, 2), "53 ef", "the magic number of ext4");
});

test("a file system that the cloud cannot create is refused", async () => {
  await assert.rejects(
    boot(api, withEphemeral("btrfs"), "scratch"),
    /status 400: .*guest_format must be one of/,
  );
});

test("the metadata gives an instance the name that Neutron's DNS has for it", async () => {
  const { ports } = await api("network", `GET /v2.0/ports?device_id=${instance.id}`);
  const name = await ssh(instance, "wget -qO- http://169.254.169.254/latest/meta-data/local-hostname");
  assert.equal(`${name}.`, ports[0].dns_assignment[0].fqdn);
});

test("a volume that is larger than its snapshot has its own size, and is not extended while attached", async () => {
  const source = await createVolume(api);
  volumes.push(source);
  const { snapshot } = await api("block-storage", "POST /snapshots", { snapshot: { volume_id: source } });
  await untilStatus(api, "block-storage", `/snapshots/${snapshot.id}`, "available");
  const copy = await createVolume(api, { snapshot_id: snapshot.id, size: 2 });
  volumes.push(copy);
  await attach(api, instance, copy);
  assert.equal(await ssh(instance, "cat /sys/block/vdd/size"), `${2 ** 31 / 512}`);

  const extend = (id: string) =>
    api("block-storage", `POST /volumes/${id}/action`, { "os-extend": { new_size: 3 } });
  await assert.rejects(extend(copy), /status 400: .*Detach it first/);
  await untilStatus(api, "block-storage", `/volumes/${copy}`, "in-use");
  await extend(source);
  assert.equal((await untilStatus(api, "block-storage", `/volumes/${source}`, "available")).size, 3);
});

test("Skyline reports that refusal", async () => {
  const urls = await endpoints();
  await asAdministrator("skyline", urls, async (page) => {
    await page.goto(`${urls.skyline}/storage/volume/detail/${volumes.at(-1)}`, { waitUntil: "networkidle0" });
    await submitInSkyline(page, "button.ant-dropdown-trigger", "Capacity & Type", "Extend Volume");
    const notice = await page.waitForSelector(".ant-notification-notice");
    assert.match(await notice!.evaluate((element) => element.textContent!), /Unable to extend volume/);
  });
});

test("the hint different_host is obeyed", async (context) => {
  const { server } = await api("compute", "POST /servers", {
    server: { name: "apart", imageRef, flavorRef: flavor, networks: "none" },
    "os:scheduler_hints": { different_host: [instance.id] },
  });
  context.after(() => deleteInstance(api, server));
  const { fault } = await untilStatus(api, "compute", `/servers/${server.id}`, "ERROR");
  assert.match(fault.message, /No valid host/, "the cloud has only one host");
});
