// @needs cloud
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { objectStore } from "../../local/node/object-store";
import { type Api, apiAs } from "../support/api";
import { eventually, kubectl, namespace, pulumi, up } from "../support/cloud";
import { createVolume, untilStatus } from "../support/instances";
import { blockWith } from "../support/manual";
import { type OwnStore, startOwnStore } from "../support/object-store";
import { restart, skipCheckpoints } from "../support/operator";

skipCheckpoints();

const s3 = { type: "s3", ...objectStore };
/** An image's data is JSON, so that the API client can read it. */
const data = { name: "backends" };

let api: Api;
let store: OwnStore;
let image: string;

/** Without the namespace, which belongs to the stack. */
const applySecret = (manifests: string) =>
  run("kubectl", ["apply", "--server-side", "--filename=-"], { input: manifests.split("\n---\n")[1] });

const download = () => api("image", `GET /v2/images/${image}/file`);

before(async () => {
  api = await apiAs();
  store = await startOwnStore();
  await applySecret(store.objects);
  await up({
    "genestack:glance": {
      stores: { file: { type: "file" }, s3 },
      config: { "glance-api.conf": { glance_store: { default_backend: "s3" } } },
    },
  });
  const fields = { ...data, disk_format: "raw", container_format: "bare" };
  image = (await api("image", "POST /v2/images", fields)).id;
  await api("image", `PUT /v2/images/${image}/file`, JSON.stringify(data).padEnd(1 << 20));
  assert.equal((await untilStatus(api, "image", `/v2/images/${image}`, "active")).stores, "s3");
});

after(async () => {
  store.stop();
  await kubectl("delete", "secret", objectStore.secret, "-n", namespace);
});

test("An image of unknown size that is larger than the API's memory limit is stored in S3", async () => {
  const upload = "image create --disk-format=raw --container-format=bare --format=value --column=id large";
  const id = (
    await run("sh", ["-ec", `head -c 1500M /dev/zero | openstack ${upload}`], { timeout: 600 })
  ).trim();
  const { status, stores, size } = await api("image", `GET /v2/images/${id}`);
  await api("image", `DELETE /v2/images/${id}`);
  assert.deepEqual([status, stores, size], ["active", "s3", 1500 << 20]);
});

test("After a rotation of the S3 keys, the manual's command makes the images readable again", async () => {
  assert.deepEqual(await download(), data);
  await applySecret(await store.rotateKeys({ escaped: true }));
  await restart(["glance"]);
  // Glance sends its status before it reads the store.
  assert.equal(await download().catch(() => null), null);
  const code = blockWith("docs/operate/credentials.md", "image_locations");
  await run("sh", ["-ec", code.replace("SECRET", objectStore.secret).replace("STORE", "s3")]);
  assert.deepEqual(await download(), data);
});

test("An update that drops a store, a backend and a provider network stops, and names their resources", async (context) => {
  const volume = await createVolume(api);
  context.after(() => api("block-storage", `DELETE /volumes/${volume}`));
  const renamed = {
    "genestack:cinder": { backends: { renamed: { type: "files", size: "20Gi" } } },
    "genestack:neutron": { providerNetworks: { renamed: { bridge: "br-ex" } } },
  };
  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], renamed);
  assert.notEqual(code, 0);
  assert.match(stdout, /glance's store s3, which still has images \(1\)/);
  assert.match(stdout, /neutron's provider network physnet1, which still has networks \(\d+\)/);
  assert.match(stdout, /cinder's backend files, which still has volumes \(\d+\)/);
  assert.deepEqual(await download(), data);
});

test("The annotation that the error suggests lets a preview pass", async (context) => {
  const [command] = /kubectl annotate .*/.exec((await pulumi(["preview"])).stdout)!;
  await run("sh", ["-c", command]);
  context.after(() => run("sh", ["-c", command.replace(/='s3'$/, "-")]));
  const { code, stdout } = await pulumi(["preview"]);
  assert.equal(code, 0, stdout);
});

test("Once its images are deleted, the store can be removed", async () => {
  await api("image", `DELETE /v2/images/${image}`);
  await up();
  // The old pod answers until its endpoint is removed.
  await eventually("Glance has only the store file", 20, async () => {
    const { stores } = await api("image", "GET /v2/info/stores");
    return stores.map(({ id }) => id).join() === "file";
  });
});

test("Cinder's share and backup driver stay while they are in use", async (context) => {
  const volume = await createVolume(api);
  context.after(() => api("block-storage", `DELETE /volumes/${volume}`));
  const { backup } = await api("block-storage", "POST /backups", { backup: { volume_id: volume } });
  await untilStatus(api, "block-storage", `/backups/${backup.id}`, "available");
  const cinder = {
    backends: { files: { type: "nfs", shares: ["192.0.2.9:/volumes"] } },
    backup: { type: "none" },
  };
  const refused = await pulumi(["preview"], { "genestack:cinder": cinder });
  assert.notEqual(refused.code, 0);
  assert.match(refused.stdout, /cinder's NFS share files:\/volumes, which still has volumes \(\d+\)/);
  assert.match(refused.stdout, /cinder's backup driver \S+PosixBackupDriver, which still has backups \(1\)/);

  await api("block-storage", `DELETE /backups/${backup.id}`);
  await eventually(
    "the backup's deletion",
    120,
    async () => (await api("block-storage", "GET /backups")).backups.length === 0,
  );
  const { code, stdout } = await pulumi(["preview"], { "genestack:cinder": { backup: cinder.backup } });
  assert.equal(code, 0, stdout);
});
