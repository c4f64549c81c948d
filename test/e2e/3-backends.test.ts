// @needs cloud
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { objectStore } from "../../local/node/object-store";
import { type Api, apiAs } from "../support/api";
import { kubectl, namespace, pulumi, up } from "../support/cloud";
import { createVolume, untilStatus } from "../support/instances";
import { blocksOf } from "../support/manual";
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

test("After a rotation of the S3 keys, the manual's command makes the images readable again", async () => {
  assert.deepEqual(await download(), data);
  await applySecret(await store.rotateKeys());
  await restart(["glance"]);
  // Glance sends its status before it reads the store.
  assert.equal(await download().catch(() => null), null);
  const { code } = blocksOf("docs/credentials.md").find(({ code }) => code.includes("image_locations"))!;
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
  context.after(() => run("sh", ["-c", command.replace(/=s3$/, "-")]));
  const { code, stdout } = await pulumi(["preview"]);
  assert.equal(code, 0, stdout);
});

test("Once its images are deleted, the store can be removed", async () => {
  await api("image", `DELETE /v2/images/${image}`);
  await up();
  assert.deepEqual(
    (await api("image", "GET /v2/info/stores")).stores.map(({ id }) => id),
    ["file"],
  );
});
