import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { attempt, run } from "../../local/run";
import { createImage, eventually, kubectl, namespace, openstack, up } from "../support/cloud";
import { project } from "../support/preview";

/* A restore writes genestack:restore into the stack file, which is put back at the end. */

const stackFile = join(project, "Pulumi.aio.yaml");
const settings = readFileSync(stackFile);

after(async () => {
  writeFileSync(stackFile, settings);
  await attempt("openstack", ["server", "delete", "--wait", "after-restore"], { timeout: 300 });
  await up();
});

const genestack = (...args: string[]) => run("genestack", args, { cwd: project, timeout: 1500 });

async function boot(name: string): Promise<string> {
  const options = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "external", "--wait"];
  const { id, status } = await openstack("server", "create", ...options, name);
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
  const output = await genestack("backup");
  const [backup] = /\d{8}T\d{6}Z/.exec(output) ?? [];
  assert.ok(backup, output);
  const orphans: Record<string, string> = {
    instance: await boot("orphan"),
    volume: (await openstack("volume", "create", "--size", "1", "orphan")).id,
    image: (await createImage("orphan", __filename)).id,
  };
  await eventually("the volume is available", 120, async () => {
    return (await openstack("volume", "show", "orphan")).status === "available";
  });

  const restored = await genestack("restore", backup, "--stack", "aio", "--yes");
  const next = await boot("after-restore");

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
