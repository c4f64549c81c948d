import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { before, test } from "node:test";
import { parse } from "yaml";
import { attempt } from "../../lib/run";
import { textOf } from "../../lib/text";
import { runInCeph, startDaemons } from "../../local/ceph/daemons";
import { stopProcess } from "../../local/node/process";
import { up } from "../../local/up";
import { type Api, apiAs } from "../support/api";
import { inNewPage, openBrowser, waitForRow } from "../support/browser";
import {
  assertVerified,
  clonesOf,
  guestResources,
  localCeph,
  serveGuestImage,
  verify,
  writeOverlay,
} from "../support/ceph";
import { changes, endpoints, eventually, kubectl, namespace, pulumi } from "../support/cloud";
import { logIntoHorizon, logIntoSkyline } from "../support/dashboards";
import { pythonIn } from "../support/in-pod";
import {
  attach,
  backUpAndRestore,
  boot,
  checksum,
  createVolume,
  deleteInstance,
  fill,
  flavorNamed,
  imageNamed,
  type Instance,
  ssh,
  untilStatus,
} from "../support/instances";

/* A new `aio` with Ceph, and the services, flavors and volume types of the SCS example, from its settings alone. */

const example = parse(readFileSync("docs/examples/Pulumi.scs.yaml", "utf8")).config;
const settings = {
  "genestack:services": example["genestack:services"],
  "genestack:ceph": localCeph,
  "genestack:glance": { stores: {} },
  "genestack:cinder": { backends: {} },
  "genestack:nova": { config: { "nova.conf": { libvirt: { swtpm_enabled: true } } } },
};
let resources: any;
let api: Api;
let image: string;
let instance: Instance;

const declare = (declared: object, others = {}) =>
  writeOverlay("aio", { ...settings, "genestack:resources": declared, ...others });

async function update(declared: object) {
  declare(declared);
  const { code, stdout, stderr } = await pulumi(["up", "--yes", "--skip-preview"]);
  return { code, text: stdout + stderr };
}

before(async () => {
  const { flavors, images, volumeTypes } = example["genestack:resources"];
  const { properties } = images["Ubuntu 24.04"];
  const guest = guestResources({ ...(await serveGuestImage()), minDisk: 1, minRam: 128, properties });
  const tpm = { ...guest.flavors.small, extraSpecs: { "hw:tpm_version": "2.0", "hw:tpm_model": "tpm-crb" } };
  const quotas = { compute: { cores: 7 }, volume: { gigabytes: 70 }, network: { floatingip: 3 } };
  resources = {
    ...guest,
    flavors: { ...flavors, ...guest.flavors, tpm },
    volumeTypes,
    aggregates: {
      rack: { availabilityZone: "az1", hosts: ["genestack-0"] },
      spare: { metadata: { ssd: true } },
    },
    projects: { "R&D's $(lab)": { description: "Größe {{ x }}", quotas } },
  };
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay: declare(resources) }));
  api = await apiAs();
  image = (await imageNamed(api, "guest")).id;
});

async function assertNothingLeft() {
  const lists = await Promise.all([
    api("identity", "GET /projects"),
    api("identity", "GET /users"),
    api("compute", "GET /servers?all_tenants=1"),
    api("compute", "GET /flavors?is_public=none"),
    api("block-storage", "GET /volumes?all_tenants=1"),
    api("network", "GET /v2.0/networks"),
    api("image", "GET /v2/images"),
  ]);
  assert.doesNotMatch(JSON.stringify(lists), /genestack-verify/);
}

test("genestack verify passes, calls every service and leaves nothing behind", async (context) => {
  const { passed, text } = await assertVerified();
  context.diagnostic(text);
  for (const service of settings["genestack:services"])
    assert.ok(passed.includes(`call ${service}`), service);
  assert.ok(passed.includes("store and read an object"));
  await assertNothingLeft();
});

test("A second update changes nothing", async () => {
  const { code, text } = await update(resources);
  assert.equal(code, 0, text);
  assert.deepEqual(Object.keys(changes(text)), ["unchanged"]);
});

test("The declared resources exist", async () => {
  const { flavors } = await api("compute", "GET /flavors");
  assert.deepEqual(flavors.map(({ name }: any) => name).sort(), Object.keys(resources.flavors).sort());
  const { disk_format, os_version } = await imageNamed(api, "guest");
  assert.deepEqual([disk_format, os_version], ["raw", "24.04"]);
  const { availabilityZoneInfo } = await api("compute", "GET /os-availability-zone");
  assert.equal(availabilityZoneInfo[0].zoneName, "az1");
  const { volume_types } = await api("block-storage", "GET /types");
  for (const type of Object.keys(resources.volumeTypes))
    assert.equal(volume_types.find(({ name }: any) => name === type).is_public, true, type);
  const [{ id, name, description }] = (await api("identity", "GET /projects?tags=genestack:managed"))
    .projects;
  assert.deepEqual([name, description], ["R&D's $(lab)", "Größe {{ x }}"]);
  assert.equal((await api("compute", `GET /os-quota-sets/${id}`)).quota_set.cores, 7);
  assert.equal((await api("block-storage", `GET /os-quota-sets/${id}`)).quota_set.gigabytes, 70);
  assert.equal((await api("network", `GET /v2.0/quotas/${id}`)).quota.floatingip, 3);
});

test("An instance boots from a clone of its image", async () => {
  instance = await boot(api, { imageRef: image });
  await ssh(instance, "echo kept >/root/file; sync");
  assert.ok((await clonesOf(image)).includes(`vms/${instance.id}_disk`));
});

test("With that instance, the whole machine uses less than 10 GiB", (context) => {
  const field = (name: string) => Number(new RegExp(`${name}: +(\\d+)`).exec(textOf("/proc/meminfo"))![1]);
  const used = (field("MemTotal") - field("MemAvailable")) / 2 ** 20;
  context.diagnostic(`${used.toFixed(2)} GiB`);
  assert.ok(used < 10);
});

test("An instance boots from a volume that is a clone", async () => {
  const uuid = await createVolume(api, { imageRef: image });
  const mapping = { uuid, source_type: "volume", destination_type: "volume", boot_index: 0 };
  const booted = await boot(api, { block_device_mapping_v2: [mapping] });
  await ssh(booted, "true");
  assert.ok((await clonesOf(image)).includes(`volumes/volume-${uuid}`));
  await deleteInstance(api, booted);
});

for (const profile of ["rbd-read-only", "rbd"])
  test(`A snapshot of an instance boots with its files, with the profile ${profile} on the image pool`, async () => {
    const osd = `profile rbd pool=volumes, profile rbd pool=vms, profile ${profile} pool=images`;
    await runInCeph("ceph", "auth", "caps", "client.cinder", "mon", "profile rbd", "osd", osd);
    const { image_id } = await api("compute", `POST /servers/${instance.id}/action`, {
      createImage: { name: profile },
    });
    await untilStatus(api, "image", `/v2/images/${image_id}`, "active");
    const copy = await boot(api, { imageRef: image_id });
    assert.equal(await ssh(copy, "cat /root/file"), "kept");
    await deleteInstance(api, copy);
  });

test("A volume's snapshot and its restored backup have its checksum", async () => {
  const volume = await createVolume(api);
  await attach(api, instance, volume);
  const written = await fill(instance, "/dev/vdb");
  const { snapshot } = await api("block-storage", "POST /snapshots", {
    snapshot: { volume_id: volume, force: true },
  });
  await untilStatus(api, "block-storage", `/snapshots/${snapshot.id}`, "available");
  const restored = await backUpAndRestore(api, volume);
  assert.match(await runInCeph("rbd", "ls", "backups"), new RegExp(volume));
  assert.notEqual(await fill(instance, "/dev/vdb"), written);
  await attach(api, instance, restored);
  assert.equal(await checksum(instance, "/dev/vdc"), written);
  await attach(api, instance, await createVolume(api, { snapshot_id: snapshot.id }));
  assert.equal(await checksum(instance, "/dev/vdd"), written);
});

test("A volume of the declared encrypted type is LUKS in Ceph", async () => {
  const volume = await createVolume(api, { volume_type: "encrypted" });
  assert.equal(await runInCeph("sh", "-c", `rbd export volumes/volume-${volume} - | head -c 4`), "LUKS");
});

/** A member of a new project, with Swift through `api` and with S3 through boto3. */
async function tenant(name: string) {
  const password = crypto.randomUUID();
  const { project } = await api("identity", "POST /projects", { project: { name } });
  const { user } = await api("identity", "POST /users", { user: { name, password } });
  const { roles } = await api("identity", "GET /roles?name=member");
  await api("identity", `PUT /projects/${project.id}/users/${user.id}/roles/${roles[0].id}`);
  const own = await apiAs({ username: name, project_name: name, password });
  const { credential } = await own("identity", `POST /users/${user.id}/credentials/OS-EC2`, {
    tenant_id: project.id,
  });
  const client = `import boto3, botocore.handlers
s3 = boto3.client("s3", "us-east-1", endpoint_url="${localCeph.objectStorage.url}",
    aws_access_key_id="${credential.access}", aws_secret_access_key="${credential.secret}")
s3.meta.events.unregister("before-parameter-build.s3", botocore.handlers.validate_bucket_name)`;
  return {
    id: project.id,
    login: { user: name, password },
    api: own,
    s3: (code: string) => pythonIn("deployment/horizon-dashboard", `${client}\n${code}`),
  };
}

test("Objects are stored and read by Swift and by S3, and another project cannot see them", async () => {
  const [owner, other] = [await tenant("owner"), await tenant("other")];
  const get = (bucket: string, key: string) =>
    `print(s3.get_object(Bucket="${bucket}", Key="${key}")["Body"].read().decode())`;
  await owner.api("object-store", "PUT /files");
  await owner.api("object-store", "PUT /files/swift", "1001");
  await owner.s3('s3.put_object(Bucket="files", Key="s3", Body=b"1002")');
  assert.equal(await owner.s3(get(`${owner.id}:files`, "swift")), "1001");
  assert.equal(await owner.api("object-store", `GET /../AUTH_${owner.id}/files/s3`), 1002);

  assert.deepEqual(await other.api("object-store", "GET ?format=json"), []);
  await assert.rejects(other.api("object-store", `GET /../AUTH_${owner.id}/files/s3`), /status 403/);
  assert.equal(await other.s3('print(s3.list_buckets()["Buckets"])'), "[]");
  await assert.rejects(other.s3(get(`${owner.id}:files`, "swift")), /AccessDenied/);
});

test("A member cannot point an image at another one's data in Ceph", async () => {
  const { api: member } = await tenant("curious");
  const { id } = await member("image", "POST /v2/images", { disk_format: "raw", container_format: "bare" });
  const value = { url: (await imageNamed(api, "rbd")).direct_url, metadata: {} };
  const patch = [{ op: "add", path: "/locations/-", value }];
  await assert.rejects(member("image", `PATCH /v2/images/${id}`, patch), /status 403.*set_image_location/s);
  await member("image", `DELETE /v2/images/${id}`);
});

test("Horizon and Skyline list a project's objects", async (context) => {
  const { api: swift, login } = await tenant("browser");
  await swift("object-store", "PUT /photos");
  await swift("object-store", "PUT /photos/holiday", "1");
  const { horizon, skyline } = await endpoints();
  const browser = await openBrowser();
  context.after(() => browser.close());
  for (const [logIn, url, path] of [
    [logIntoHorizon, horizon!, "/project/containers/container/photos"],
    [logIntoSkyline, skyline!, "/storage/container/detail/photos"],
  ] as const)
    await inNewPage(browser, async (page) => {
      await logIn(page, url, login);
      await page.goto(url + path);
      await assert.doesNotReject(waitForRow(page, "holiday"), url);
    });
});

test("An instance with a vTPM boots", async () => {
  const booted = await boot(api, { imageRef: image }, "tpm");
  assert.match(await ssh(booted, "ls /sys/firmware/acpi/tables"), /TPM2/);
  await deleteInstance(api, booted);
});

test("What an interrupted run left behind is deleted, and the resources are created", async () => {
  const name = "genestack:incomplete";
  await api("compute", "POST /os-aggregates", { aggregate: { name } });
  await api("block-storage", "POST /types", {
    volume_type: {
      name,
      extra_specs: { "genestack:managed": "true" },
      "os-volume-type-access:is_public": false,
    },
  });
  const changed = structuredClone(resources);
  changed.aggregates.resumed = {};
  changed.volumeTypes.resumed = resources.volumeTypes.encrypted;
  const { code, text } = await update(changed);
  assert.equal(code, 0, text);
  const { aggregates } = await api("compute", "GET /os-aggregates");
  const { volume_types } = await api("block-storage", "GET /types?is_public=none");
  for (const found of [aggregates, volume_types]) {
    const names = found.map((one: any) => one.name);
    assert.ok(names.includes("resumed") && !names.includes(name), names.join());
  }
});

test("Changed resources are updated in place, or recreated if they are unused", async () => {
  const changed = structuredClone(resources);
  changed.flavors.tpm.ram = 300;
  changed.flavors.small.extraSpecs = { "hw_rng:allowed": false };
  changed.images.guest.properties = { os_version: "13" };
  changed.images.unused = resources.images.guest;
  changed.networks.external.subnets.external.dnsServers = ["172.24.4.1"];
  changed.networks.external.subnets.v6 = { cidr: "2001:DB8::/64", gateway: "none", dhcp: false };
  changed.volumeTypes.replicated.extraSpecs = { multiattach: "<is> True" };
  changed.aggregates.spare.metadata = { gpu: 2 };
  const { code, text } = await update(changed);
  assert.equal(code, 0, text);
  assert.equal((await flavorNamed(api, "tpm")).ram, 300);
  assert.deepEqual((await flavorNamed(api, "small")).extra_specs, { "hw_rng:allowed": "false" });
  const { id, os_version, os_distro } = await imageNamed(api, "guest");
  assert.deepEqual([id, os_version, os_distro], [image, "13", undefined]);
  const { subnets } = await api("network", "GET /v2.0/subnets?sort_key=name&sort_dir=asc");
  assert.deepEqual([subnets[0].dns_nameservers, subnets[1].cidr], [["172.24.4.1"], "2001:db8::/64"]);
  assert.match(JSON.stringify(await api("block-storage", "GET /types")), /<is> True/);
  const { aggregates } = await api("compute", "GET /os-aggregates");
  assert.deepEqual(aggregates.find(({ name }: any) => name === "spare").metadata, {
    gpu: "2",
    "genestack:managed": "true",
  });
});

test("Conflicts with used or hand-made resources fail the update, which changes none", async () => {
  await api("compute", "POST /flavors", { flavor: { name: "by-hand", vcpus: 1, ram: 64, disk: 1 } });
  const larger = { vcpus: 2, ram: 256, disk: 1 };
  const { code, text } = await update({
    ...resources,
    flavors: { small: larger, "by-hand": larger, new: larger },
  });
  assert.notEqual(code, 0);
  assert.match(text, /flavor small: is in use/);
  assert.match(text, /flavor by-hand: exists, was not created by this stack/);
  assert.equal(await flavorNamed(api, "new"), undefined);
  assert.ok(await flavorNamed(api, "tpm"));
});

test("Removed resources appear in the plan and are deleted, except those in use", async () => {
  const none = Object.fromEntries(Object.keys(resources).map((kind) => [kind, {}]));
  declare(none);
  const { stdout } = await attempt("genestack", ["plan", "--stack=aio"]);
  assert.match(stdout, /volume type replicated: delete, unless it is in use/);
  const { code, text } = await update(none);
  assert.equal(code, 0, text);
  const names = async (type: string, path: string) =>
    (Object.values(await api(type, `GET ${path}`)).find(Array.isArray) as any[])
      .map(({ name }) => name)
      .sort();
  assert.deepEqual(await names("compute", "/flavors"), ["by-hand", "small"]);
  assert.deepEqual(await names("compute", "/os-aggregates"), ["rack"]);
  assert.deepEqual(await names("block-storage", "/types"), ["__DEFAULT__", "ceph", "encrypted"]);
  assert.deepEqual(await names("image", "/v2/images"), ["rbd", "rbd-read-only"]);
  assert.deepEqual(await names("image", "/v2/images?os_hidden=true"), ["guest"]);
  assert.equal((await names("identity", "/projects?tags=genestack:managed")).length, 1);
  assert.equal(await ssh(instance, "cat /root/file"), "kept");
});

test("genestack check names a missing pool, missing capabilities and a wrong key", async () => {
  const keyring = `[client.glance]\nkey = ${await runInCeph("ceph-authtool", "--gen-print-key")}`;
  await kubectl("create", "secret", "generic", "wrong", "-n", namespace, `--from-literal=keyring=${keyring}`);
  const ceph = {
    ...localCeph,
    images: { secret: "wrong" },
    volumes: { pool: "absent" },
    backups: { pool: "vms" },
  };
  declare({}, { "genestack:ceph": ceph });
  const { code, stdout } = await attempt("genestack", ["check", "--stack=aio"]);
  assert.equal(code, 1);
  assert.match(
    stdout,
    /rejects the key of client.glance[^]*no pool absent[^]*cinder-backup may not write to the pool vms/,
  );
});

test("genestack verify cleans up after Ctrl-C", async () => {
  const child = spawn("genestack", ["verify"], { detached: true, stdio: "ignore" });
  const exited = once(child, "exit");
  await eventually(
    "its instance exists",
    200,
    async () => (await api("compute", "GET /servers?all_tenants=1&name=genestack-verify")).servers.length,
  );
  process.kill(-child.pid!, "SIGINT");
  assert.equal((await exited)[0], 130);
  await assertNothingLeft();
});

test("With Ceph stopped, genestack verify fails and names the step; the next run cleans up", async (context) => {
  await deleteInstance(api, instance);
  for (const daemon of ["ceph-osd", "ceph-mgr", "ceph-mon"]) await stopProcess(daemon);
  const { code, failed, text } = await verify("--timeout=15");
  await startDaemons();
  context.diagnostic(text);
  assert.equal(code, 1);
  assert.equal(failed[0], "upload an image");
  assert.match(text, /verification failed: upload an image/);
  await eventually("Glance answers", 290, () => api("image", "GET /v2/images"));
  await assertVerified("--internal");
  await assertNothingLeft();
});
