import assert from "node:assert/strict";
import { after, test } from "node:test";
import { attempt } from "../../lib/run";
import { apiAs } from "../support/api";
import { createImage, eventually, kubectl, namespace, openstack } from "../support/cloud";
import { boot, genestack, takeBackup } from "../support/operator";
import { nbctl } from "../support/ovn";

after(async () => {
  await attempt("openstack", ["server", "delete", "--wait", "after-restore"], { timeout: 300 });
});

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

test("After a restore the next instance boots, and the orphans are listed and removed", async () => {
  const backup = await takeBackup();
  const orphans: Record<string, string> = {
    instance: await bootActive("orphan"),
    volume: (await openstack("volume", "create", "--size", "1", "orphan")).id,
    image: (await createImage("orphan", __filename)).id,
  };
  await eventually("the volume is available", 120, async () => {
    return (await openstack("volume", "show", "orphan")).status === "available";
  });

  const restored = await genestack("restore", backup, "--stack", "aio", "--yes");
  const next = await bootActive("after-restore");

  const listed = await genestack("orphans");
  const before = await storedData();
  for (const [kind, id] of Object.entries(orphans)) {
    for (const text of [restored, listed]) assert.match(text, new RegExp(`^  ${kind} ${id} \\(.*\\)$`, "m"));
    assert.ok(before.includes(id), `${kind} ${id} is not in ${before}`);
  }

  await genestack("orphans", "--remove", "--yes");

  assert.equal((await genestack("orphans")).trim(), "No orphans found.");
  const remaining = await storedData();
  for (const id of Object.values(orphans)) assert.ok(!remaining.includes(id), `${id} remains`);
  const tiny = await openstack("image", "show", "tiny");
  for (const id of [next, tiny.id]) assert.ok(remaining.includes(id), `${id} was removed`);
});

test("A port that was changed since the backup is reverted in OVN, and takes further changes", async (context) => {
  const api = await apiAs();
  const { network } = await api("network", "POST /v2.0/networks", { network: {} });
  context.after(async () => (await apiAs())("network", `DELETE /v2.0/networks/${network.id}`));
  const { port } = await api("network", "POST /v2.0/ports", { port: { network_id: network.id } });
  const update = async (fields) => (await apiAs())("network", `PUT /v2.0/ports/${port.id}`, { port: fields });
  const isEnabled = async () => (await nbctl("lsp-get-enabled", port.id)).trim() === "enabled";
  const backup = await takeBackup();
  for (const name of ["one", "two", "three"]) await update({ name, admin_state_up: false });
  assert.equal(await isEnabled(), false);

  await genestack("restore", backup, "--stack", "aio", "--yes");

  await eventually("the port is enabled in OVN", 420, isEnabled);
  await update({ admin_state_up: false });
  assert.equal(await isEnabled(), false);
  await (
    await apiAs()
  )("network", `DELETE /v2.0/ports/${port.id}`);
});
