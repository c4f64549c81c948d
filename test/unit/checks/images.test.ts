import assert from "node:assert/strict";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { after, before, beforeEach, test } from "node:test";
import type { Finding } from "../../../components/live/check";
import { imageFindings } from "../../../components/checks/images";
import { askRegistry } from "../../../components/checks/registry";
import { imagesOf } from "../../../settings/images";
import { cloudSettings } from "../../../settings/read";
import { serviceNames, type Settings } from "../../../settings/schema";
import { freePort } from "../../support/registry";

/* One registry on loopback stands in for all: the real reference becomes a path in it. */

let server: Server;
let mockHost: string;
let host: string;
let asked: string[];
let statusOf: (path: string) => number;

before(async () => {
  server = createServer(({ url = "" }, response) => response.writeHead(statusOf(url)).end());
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
  mockHost = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
after(() => server.close());
beforeEach(() => {
  host = mockHost;
  asked = [];
  statusOf = () => 404;
});

type Overrides = Record<string, unknown>;

const settingsWith = (overrides: Overrides): Settings =>
  cloudSettings({ footprint: "base", domain: "cloud.example.org", ...overrides });

const findings = (overrides: Overrides, running?: string[]): Promise<Finding[]> =>
  imageFindings(settingsWith(overrides), running, (reference) => {
    asked.push(reference);
    return askRegistry(`${host}/${reference}`);
  });

const textsOf = (found: Finding[], level: Finding["blocks"]): string[] =>
  found.filter(({ blocks }) => blocks === level).map(({ what, remedy }) => `${what}: ${remedy}`);

async function assertRefused(overrides: Overrides, ...expected: RegExp[]): Promise<void> {
  const refusals = textsOf(await findings(overrides), "every update");
  assert.equal(refusals.length, expected.length, refusals.join("\n"));
  expected.forEach((pattern, index) => assert.match(refusals[index]!, pattern));
}
const assertAccepted = (overrides: Overrides): Promise<void> => assertRefused(overrides);

async function assertWarned(overrides: Overrides, expected: RegExp): Promise<void> {
  await assertAccepted(overrides);
  assert.match(textsOf(await findings(overrides), "nothing").join("\n"), expected);
}

const own = { imageRegistry: "registry.example.org" };
const s3 = { type: "s3", endpoint: "https://s3.example.org", bucket: "bucket", secret: "s3" };
const pool = { pool: "pool", user: "user", secret: "ceph", monitors: ["10.0.0.1"] };
const rbd = { type: "rbd", ...pool, secretUuid: "457eb676-33da-42ec-9a8c-9293d545c337" };
const lvm = { type: "lvm", volumeGroup: "cinder", nodes: { storage: "lvm" } };
const nfs = { type: "nfs", shares: ["10.0.0.9:/a"] };
const fake = { nova: { compute: { driver: "fake" } } };
const oldSkyline = { skyline: { release: "2024.1" } };

test("Without a cluster, default releases cause no request to a registry", async () => {
  assert.deepEqual(await findings({}), []);
  assert.deepEqual(await findings({ ...own, services: serviceNames, footprint: "aio" }), []);
  assert.deepEqual(await findings({ release: "2026.1" }), []);
  await findings({ services: serviceNames });
  assert.deepEqual(asked, []);
});

test("An image that was never published is refused, with the releases that were", async () => {
  await assertRefused(
    oldSkyline,
    /no usable image of skyline 2024\.1 .*one of 2024\.2, .*genestack:skyline\.image/,
  );
  assert.deepEqual(asked, ["ghcr.io/rackerlabs/genestack-images/skyline:2024.1-latest"]);
  await assertAccepted({ skyline: { release: "2024.1", image: "registry.example.org/skyline:1" } });
  await assertAccepted({ ...oldSkyline, ...own });
  await assertAccepted({ ...oldSkyline, services: ["keystone"] });
});

test("Masakari's monitors need an image only with libvirt", async () => {
  const masakari = {
    services: ["keystone", "glance", "placement", "neutron", "nova", "masakari"],
    masakari: { release: "2025.2" },
  };
  await assertRefused(masakari, /masakari-monitors 2025\.2 .*genestack:masakari\.monitorsImage/);
  await assertAccepted({ ...masakari, ...fake });
  await assertAccepted({ ...masakari, masakari: { release: "2025.2", monitorsImage: "example.org/m:1" } });
});

test("A registry that has the image wins over the table", async () => {
  statusOf = () => 200;
  assert.deepEqual(await findings(oldSkyline), []);
  assert.deepEqual(await findings(oldSkyline, []), []);
});

test("A registry that lacks the image wins over the table", async () => {
  statusOf = (path) => (path.includes("/nova/") ? 404 : 200);
  const refusals = textsOf(await findings({}, []), "every update");
  assert.equal(refusals.length, 1);
  assert.match(refusals[0]!, /^image \S+\/nova:2024\.1-ubuntu_jammy was not found/);
});

test("A registry that does not say leaves the table's verdict", async () => {
  for (const status of [401, 429, 500]) {
    statusOf = () => status;
    await assertRefused(oldSkyline, /skyline 2024\.1/);
  }
  host = `127.0.0.1:${await freePort()}`;
  await assertRefused(oldSkyline, /skyline 2024\.1/);
  assert.deepEqual(
    (await findings({}, [])).map(({ blocks }) => blocks),
    ["nothing"],
  );
});

test("An image that pods already run exists", async () => {
  assert.deepEqual(await findings(oldSkyline, imagesOf(settingsWith(oldSkyline))), []);
  assert.deepEqual(asked, []);
});

test("A release that the table does not cover is a warning", async () => {
  await assertWarned({ heat: { release: "2099.1" } }, /not known whether an image of heat 2099\.1/);
  assert.deepEqual(asked, []);
});

test("The registry's credentials are passed on", async () => {
  const imageRegistryLogin = { username: "puller", password: "s3cret" };
  const settings = { ...settingsWith({ imageRegistry: "registry.example.org/cloud" }), imageRegistryLogin };
  const logins: unknown[] = [];
  await imageFindings(settings, [], (_, login) => {
    logins.push(login);
    return Promise.resolve({});
  });
  assert.deepEqual(logins[0], { host: "registry.example.org", ...imageRegistryLogin });
});

test("S3 is refused where the image lacks boto3", async () => {
  const glance = { stores: { far: s3 } };
  await assertRefused(
    { glance },
    /^genestack:glance\.stores\.far needs boto3 .*images push.*genestack:glance\.image/,
  );
  await assertRefused(
    { services: ["keystone", "gnocchi"], gnocchi: { store: s3 } },
    /gnocchi\.store needs boto3/,
  );
  await assertAccepted({ glance, ...own });
  await assertAccepted({ glance, services: ["keystone"] });
  await assertAccepted({ backup: { target: s3 }, cinder: { backup: s3 } });
});

test("Ceph is accepted with the published images and with this project's", async () => {
  const ceph = {
    glance: { stores: { ceph: { type: "rbd", ...pool } } },
    cinder: { backends: { rbd }, backup: { type: "rbd", ...pool } },
  };
  await assertWarned(ceph, /needs QEMU's rbd driver for extending attached encrypted volumes.*\/nova:/);
  assert.deepEqual(await findings({ ...ceph, ...own }), []);
  const gnocchi = { services: ["keystone", "gnocchi"], gnocchi: { store: { type: "ceph", ...pool } } };
  await assertAccepted({ ...own, ...gnocchi });
});

test("An image that the user names or builds is trusted, even under the default reference", async () => {
  const cinder = { backends: { rbd, nfs, lvm } };
  const nova = { compute: { driver: "libvirt", image: "registry.example.org/libvirt:11.3" } };
  await assertAccepted({
    ...own,
    nova,
    cinder: { ...cinder, image: "registry.example.org/openstack:2024.1" },
  });
  await assertAccepted({ cinder: { ...cinder, image: "quay.io/airshipit/cinder:2024.1-ubuntu_jammy" } });
  await assertAccepted({ ...own, nova, cinder: { ...cinder, release: "2025.2" } });
});

test("NFS is refused with the published image, LVM where its tools are missing", async () => {
  await assertRefused({ cinder: { backends: { nfs } } }, /needs mount\.nfs/);
  await assertAccepted({ ...own, cinder: { backends: { nfs, lvm } } });
  await assertWarned({ cinder: { backends: { lvm } } }, /needs iscsiadm for volume migration/);
  const withBackups = { backends: { lvm }, backup: s3 };
  await assertRefused({ cinder: withBackups }, /needs iscsiadm for volume backups.*release to 2024\.2/);
  await assertAccepted({ cinder: { ...withBackups, release: "2025.1" } });
});

test("An emulated TPM is refused without swtpm, also in a compute group", async () => {
  const config = { "nova.conf": { libvirt: { swtpm_enabled: true } } };
  await assertRefused({ nova: { config } }, /swtpm_enabled .*\/libvirt:/, /swtpm_enabled .*\/nova:/);
  await assertAccepted({ ...own, nova: { config } });
  const computeGroups = { tpm: { label: { tpm: "yes" }, config } };
  await assertRefused({ nova: { release: "2025.1", computeGroups } }, /computeGroups\.tpm.*\/libvirt:/);
  await assertAccepted({ nova: { config: { "nova.conf": { libvirt: { swtpm_enabled: false } } } } });
});

test("Instance disks in Ceph are accepted, with a warning where Nova's image cannot take their snapshots", async () => {
  const nova = { config: { "nova.conf": { libvirt: { images_type: "rbd" } } } };
  assert.deepEqual(await findings({ ...own, nova }), []);
  await assertWarned({ nova }, /needs QEMU's rbd driver for snapshots .*\/nova:.*images push/);
});

test("Ironic is refused where building an ISO is the only way to boot the agent", async () => {
  const services = ["keystone", "glance", "ironic"];
  const agent = { kernel: "https://example.org/kernel", ramdisk: "https://example.org/ramdisk" };
  await assertRefused({ services, ironic: { agent } }, /ironic\.agent needs mkisofs/);
  await assertAccepted({ services, ironic: { agent }, ...own });
  await assertWarned({ services }, /needs mkisofs/);
});

test("Ceilometer and Magnum are refused where the image lacks the driver in use", async () => {
  const services = serviceNames;
  await assertRefused({ services }, /ceilometer needs libvirt-python .*release to 2025\.1/);
  await assertAccepted({ services, ceilometer: { release: "2025.1" } });
  const magnum = { release: "2024.2", managementCluster: "capi" };
  await assertRefused({ services, ...fake, magnum }, /managementCluster needs magnum-capi-helm/);
});

test("Software that a dependency may bring is a warning", async () => {
  await assertWarned({ services: ["keystone", "gnocchi"] }, /python-memcached .* may lack/);
});
