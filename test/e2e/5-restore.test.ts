import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { apiAs } from "../support/api";
import { createImage, eventually, kubectl, namespace, openstack } from "../support/cloud";
import { boot, genestack, takeBackup } from "../support/operator";
import { nbctl } from "../support/ovn";

/* One restore of all services, after changes in each of them. */

const kinds = ["user", "network", "image", "volume"];
const names = ["kept", "deleted", "added", "next"];

let orphans: Record<string, string>;
let networks: { deleted: string; added: string };
let port: string;
let output: string;

async function bootActive(name: string): Promise<string> {
  const { id, status } = await boot(name);
  assert.equal(status, "ACTIVE");
  return id;
}

const shellIn = (workload: string, container: string, script: string) =>
  kubectl("exec", "-n", namespace, workload, "-c", container, "--", "sh", "-c", script);

/** The domains, instance disks, volumes and images that exist, whatever the databases say. */
async function storedData(): Promise<string> {
  const listings = await Promise.all([
    shellIn("daemonset/nova-libvirt", "libvirt", "virsh list --all --uuid && ls /var/lib/nova/instances"),
    shellIn("statefulset/cinder-volume-files", "volume-files", "ls /var/lib/cinder/mnt/*"),
    shellIn("deployment/glance-api", "api", "ls /var/lib/glance/images"),
  ]);
  return listings.join("\n");
}

/** Creates one resource of each kind, and returns their IDs. */
async function createEach(name: string): Promise<Record<string, string>> {
  const ids = {
    user: (await openstack("user", "create", name)).id,
    network: (await openstack("network", "create", name)).id,
    image: (await createImage(name, __filename)).id,
    volume: (await openstack("volume", "create", "--size", "1", name)).id,
  };
  await eventually("the volume is available", 120, async () => {
    return (await openstack("volume", "show", name)).status === "available";
  });
  return ids;
}

const updatePort = async (fields) => (await apiAs())("network", `PUT /v2.0/ports/${port}`, { port: fields });
const isPortEnabled = async () => (await nbctl("lsp-get-enabled", port)).trim() === "enabled";

before(async () => {
  await createEach("kept");
  port = (await openstack("port", "create", "--network=kept", "changed")).id;
  const deleted = (await openstack("network", "create", "deleted")).id;
  const backup = await takeBackup();

  const { network: added, image, volume } = await createEach("added");
  orphans = { instance: await bootActive("orphan"), volume, image };
  networks = { deleted, added };
  await run("openstack", ["network", "delete", deleted]);
  for (const name of ["one", "two", "three"]) await updatePort({ name, admin_state_up: false });
  assert.equal(await isPortEnabled(), false);

  output = await genestack("restore", backup, "--stack", "aio", "--yes");
});

after(async () => {
  await attempt("openstack", ["server", "delete", "--wait", "next"], { timeout: 300 });
  await attempt("openstack", ["port", "delete", port]);
  for (const kind of kinds) await attempt("openstack", [kind, "delete", ...names]);
});

test("The services have exactly what the backup has, and so has OVN", async () => {
  const inOvn = await nbctl("ls-list");
  assert.deepEqual([inOvn.includes(networks.deleted), inOvn.includes(networks.added)], [true, false]);
  for (const kind of kinds) {
    const found = (await openstack(kind, "list"))
      .map(({ Name }) => Name)
      .filter((name) => names.includes(name));
    assert.deepEqual(found.sort(), kind === "network" ? ["deleted", "kept"] : ["kept"], kind);
  }
});

test("The next resources are created, and the orphans are listed and removed", async () => {
  await createEach("next");
  const next = await bootActive("next");

  const listed = await genestack("orphans");
  const before = await storedData();
  for (const [kind, id] of Object.entries(orphans)) {
    for (const text of [output, listed]) assert.match(text, new RegExp(`^  ${kind} ${id} \\(.*\\)$`, "m"));
    assert.ok(before.includes(id), `${kind} ${id} is not in ${before}`);
  }

  await genestack("orphans", "--remove", "--yes");

  assert.equal((await genestack("orphans")).trim(), "No orphans found.");
  const remaining = await storedData();
  for (const id of Object.values(orphans)) assert.ok(!remaining.includes(id), `${id} remains`);
  const tiny = await openstack("image", "show", "tiny");
  for (const id of [next, tiny.id]) assert.ok(remaining.includes(id), `${id} was removed`);
});

test("A port that was changed since the backup is reverted in OVN, and takes further changes", async () => {
  await eventually("the port is enabled in OVN", 420, isPortEnabled);
  await updatePort({ admin_state_up: false });
  assert.equal(await isPortEnabled(), false);
});
