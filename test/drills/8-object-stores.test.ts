// @spoils
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { runInCeph, startDaemons } from "../../local/ceph/daemons";
import { cephRoot } from "../../local/ceph/root";
import { objectStore } from "../../local/node/object-store";
import { up } from "../../local/up";
import { defaultServices } from "../../settings/schema";
import { type Api, apiAs } from "../support/api";
import { localCeph, writeOverlay } from "../support/ceph";
import { createSecret, eventually, kubectl, kubectlJson, namespace, pulumi } from "../support/cloud";
import { backUpAndRestore, createVolume, untilStatus } from "../support/instances";
import { blockWith } from "../support/manual";
import { type OwnStore, startOwnStore } from "../support/object-store";
import { skipCheckpoints } from "../support/operator";

/* Glance, cinder-backup and Gnocchi on Swift, S3 and RADOS. */

skipCheckpoints();

const password = randomUUID();
const unused = { enabled: false };
const withSwift = {
  "genestack:services": [...defaultServices, "gnocchi"],
  "genestack:ceph": { ...localCeph, images: unused, volumes: unused, backups: unused, instances: unused },
  "genestack:glance": {
    stores: { file: { type: "file" }, swift: { type: "swift", container: "images", secret: "glance-swift" } },
    config: { "glance-api.conf": { glance_store: { default_backend: "swift" } } },
  },
  "genestack:cinder": { backup: { type: "swift" } },
  "genestack:gnocchi": {
    store: {
      type: "ceph",
      pool: "measures",
      user: "gnocchi",
      secret: "ceph-gnocchi",
      monitors: localCeph.monitors,
    },
  },
};
const withS3 = {
  ...withSwift,
  "genestack:cinder": {
    backup: { type: "s3", endpoint: localCeph.objectStorage.url, bucket: "backups", secret: "s3" },
  },
  // Unlike RADOS Gateway, this store refuses to create a bucket twice.
  "genestack:gnocchi": { store: { type: "s3", ...objectStore } },
};

let api: Api;
let store: OwnStore;

const deploy = (config: object) =>
  up({ stack: "aio", cluster: "local", overlay: writeOverlay("aio", config) });

const storageManual = (text: string) => blockWith("docs/configure/storage.md", text);

before(async () => {
  api = await apiAs();
  const { project } = await api("identity", "POST /projects", { project: { name: "images" } });
  const { user } = await api("identity", "POST /users", { user: { name: "images", password } });
  const { roles } = await api("identity", "GET /roles?name=member");
  await api("identity", `PUT /projects/${project.id}/users/${user.id}/roles/${roles[0].id}`);
  const { credential } = await api("identity", `POST /users/${user.id}/credentials/OS-EC2`, {
    tenant_id: project.id,
  });
  await createSecret("s3", { accessKey: credential.access, secretKey: credential.secret });
  await createSecret("glance-swift", {
    "swift-store.conf": storageManual("auth_address").replace("PASSWORD", password),
  });
  store = await startOwnStore();
  await run("kubectl", ["create", "--filename=-"], { input: store.objects.split("\n---\n")[1] });
  await cephRoot();
  await startDaemons();
  await runInCeph("ceph", "osd", "pool", "create", "measures");
  const capabilities = ["mon", "allow r", "osd", "allow rwx pool=measures"];
  const keyring = await runInCeph("ceph", "auth", "get-or-create", "client.gnocchi", ...capabilities);
  await createSecret("ceph-gnocchi", { keyring });
  await deploy(withSwift);
  // With the new service catalog.
  api = await apiAs();
});

after(() => store?.stop());

async function assertBackupRestores(): Promise<void> {
  const onFile = (volume: string, command: string) =>
    kubectl(
      "exec",
      "-n",
      namespace,
      "cinder-volume-files-0",
      "--",
      "sh",
      "-c",
      `${command} /var/lib/cinder/mnt/*/volume-${volume}`,
    );
  const volume = await createVolume(api);
  await onFile(volume, "shred --iterations=1 --size=4M");
  const restored = await backUpAndRestore(api, volume);
  await assert.doesNotReject(onFile(restored, `cmp /var/lib/cinder/mnt/*/volume-${volume}`));
}

async function assertMeasureIsStored(): Promise<void> {
  const { id } = await api("metric", "POST /v1/metric", { archive_policy_name: "low" });
  await api("metric", "POST /v1/batch/metrics/measures", { [id]: [{ timestamp: new Date(), value: 42 }] });
  // Without `refresh`, so that gnocchi-metricd has to process it.
  const [, , value] = await eventually(
    "the measure",
    240,
    async () => (await api("metric", `GET /v1/metric/${id}/measures`))[0],
  );
  assert.equal(value, 42);
}

test("Glance stores an image in Swift", async () => {
  const { id } = await api("image", "POST /v2/images", { disk_format: "raw", container_format: "bare" });
  await api("image", `PUT /v2/images/${id}/file`, "1001".padEnd(1 << 20));
  assert.equal((await untilStatus(api, "image", `/v2/images/${id}`, "active")).stores, "swift");
  assert.equal(await api("image", `GET /v2/images/${id}/file`), 1001);
  await api("image", `DELETE /v2/images/${id}`);
});

test("Cinder restores a backup from Swift", assertBackupRestores);

test("Gnocchi stores a measure in RADOS", assertMeasureIsStored);

test("Both change to S3 only once their backups and measures are abandoned", async () => {
  const { code, stdout } = await pulumi(["preview"], withS3);
  assert.notEqual(code, 0);
  assert.match(stdout, /gnocchi's store of measures, which still has metrics \(1\)/);
  for (const command of stdout.match(/kubectl annotate .*/g)!) await run("sh", ["-c", command]);
  await deploy(withS3);
});

test("Cinder restores a backup from S3", assertBackupRestores);

test("Gnocchi stores a measure in S3", assertMeasureIsStored);

test("Gnocchi's Job can run again on its buckets, as in every upgrade, though gnocchi-upgrade cannot", async () => {
  const upstream = [
    "/var/lib/openstack/bin/gnocchi-upgrade",
    "--skip-index",
    "--skip-archive-policies-creation",
  ];
  await assert.rejects(
    kubectl("exec", "-n", namespace, "deployment/gnocchi-metricd", "--", ...upstream),
    /BucketAlreadyOwnedByYou/,
  );
  const { items } = await kubectlJson(
    "get",
    "jobs",
    "-n",
    namespace,
    "-l",
    "app.kubernetes.io/component=store-upgrade",
  );
  const { apiVersion, kind, metadata, spec } = items[0];
  const template = { metadata: { labels: metadata.labels }, spec: spec.template.spec };
  const job = { apiVersion, kind, metadata: { name: "again", namespace }, spec: { template } };
  await run("kubectl", ["create", "--filename=-"], { input: JSON.stringify(job) });
  await kubectl("wait", "-n", namespace, "job/again", "--for=condition=Complete", "--timeout=100s");
});
