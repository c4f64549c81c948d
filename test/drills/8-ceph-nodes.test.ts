// @needs empty-cluster
// @timeout 10800
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { run } from "../../lib/run";
import { runInCeph } from "../../local/ceph/daemons";
import type { Api } from "../support/api";
import { startBaseWithCeph } from "../support/base-with-ceph";
import { assertVerified, clonesOf } from "../support/ceph";
import { eventually } from "../support/cloud";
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
  startPing,
  untilActive,
  untilStatus,
} from "../support/instances";
import { lowIdleLoad, slowProbes } from "../support/low-idle-load";

/* `base` on three nodes with Ceph, on the release that the README recommends. */

let api: Api;
let instance: Instance;
let volume: string;
let written: string;

const act = (action: object) => api("compute", `POST /servers/${instance.id}/action`, action);

before(async () => {
  api = await startBaseWithCeph({
    ...lowIdleLoad,
    "genestack:cinder": { patches: slowProbes },
    "genestack:release": "2026.1",
  });
});

test("genestack verify passes", async (context) => context.diagnostic((await assertVerified()).text));

test("An instance with an attached volume is live-migrated under a ping", async (context) => {
  const { id: image } = await imageNamed(api, "guest");
  instance = await boot(api, { imageRef: image });
  assert.ok((await clonesOf(image)).includes(`vms/${instance.id}_disk`));
  const bootId = await ssh(instance, "echo kept >/root/file; sync; cat /proc/sys/kernel/random/boot_id");
  volume = await createVolume(api);
  await attach(api, instance, volume);
  written = await fill(instance, "/dev/vdb");

  const source = instance.host;
  const stopPing = startPing(context, instance.address);
  await act({ "os-migrateLive": { host: null, block_migration: "auto" } });
  instance = await untilActive(api, instance.id);
  await sleep(10_000);
  const lost = await stopPing();

  assert.notEqual(instance.host, source);
  assert.ok(lost <= 25);
  assert.equal(await ssh(instance, "cat /proc/sys/kernel/random/boot_id"), bootId);
  assert.equal(await checksum(instance, "/dev/vdb"), written);
});

test("Nova snapshots it inside Ceph, and Cinder backs up a volume", async () => {
  const osd = ["volumes", "vms", "images"].map((pool) => `profile rbd pool=${pool}`).join();
  await runInCeph("ceph", "auth", "caps", "client.cinder", "mon", "profile rbd", "osd", osd);
  const { image_id } = await act({ createImage: { name: "snapshot" } });
  await untilStatus(api, "image", `/v2/images/${image_id}`, "active");
  await untilActive(api, instance.id);
  const restored = await backUpAndRestore(api, volume);
  const command = `rbd export volumes/volume-${restored} - | head -c 4194304 | sha256sum`;
  assert.equal((await runInCeph("sh", "-c", command)).trim(), written);
});

test("It is evacuated from a stopped node, with its root disk and its volume", async (context) => {
  const lost = instance.host;
  const start = Date.now();
  await run("genestack", ["local", "node", "stop", lost.at(-1)!], { timeout: 300 });
  // The node also ran a third of the control plane, and perhaps the only cinder-volume. See docs/configure/ceph.md.
  await run("kubectl", ["taint", "node", lost, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]);
  await eventually("only its nova-compute is down, and cinder-volume is up", 900, async () => {
    const { services: computes } = await api("compute", "GET /os-services?binary=nova-compute");
    const { services: volumes } = await api("block-storage", "GET /os-services?binary=cinder-volume");
    return (
      computes.every(({ host, state }: any) => (state === "down") === (host === lost)) &&
      Date.parse(`${volumes[0].updated_at}Z`) > start + 60_000
    );
  });
  await eventually("the instance runs on another node", 900, async () => {
    const { server } = await api("compute", `GET /servers/${instance.id}`);
    if (server["OS-EXT-STS:task_state"]) return false;
    if (server["OS-EXT-SRV-ATTR:host"] !== lost) return true;
    context.diagnostic(`evacuation requested in the status ${server.status}`);
    await act({ evacuate: {} });
  });
  instance = await untilActive(api, instance.id);
  assert.equal(await ssh(instance, "cat /root/file"), "kept");
  assert.equal(await checksum(instance, "/dev/vdb"), written);
  // The stopped node held the exclusive locks.
  assert.notEqual(await fill(instance, "/dev/vdb"), written);
  context.diagnostic(`usable ${Math.round((Date.now() - start) / 1000)} s after the node stopped`);
});
