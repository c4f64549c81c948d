// @needs default-releases
// @spoils
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { before, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { buildImages } from "../../images";
import { run } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { defaultServices } from "../../settings/schema";
import {
  eventually,
  kubectl,
  kubectlJson,
  namespace,
  openstack,
  secret,
  startJob,
  up,
} from "../support/cloud";
import { configure, genestack, restart, skipCheckpoints, storeSecret, takeBackup } from "../support/operator";

/* One restore, then key rotations and updates that recreate its Job. Each test builds on the previous one. */

const keySecrets = ["keystone-fernet-keys", "keystone-credential-keys", "barbican-kek"];
skipCheckpoints();

/** How to read each secret, by its expected content. */
const readers = new Map<string, () => Promise<string>>();
let backup: string;
let rotated: Record<string, string>[];

before(async () => {
  // Barbican takes several keys since 2025.1. With this retention, each manual backup expires all earlier ones.
  configure({ barbican: { release: "2025.1" }, backup: { keep: { points: 1, days: 0 } } });
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
  await up();
  // A scheduled rotation or backup would change the keys or expire the backup too early.
  const cronJobs = ["keystone-fernet-rotate", "keystone-credential-rotate", "backup-points"];
  await kubectl("patch", "cronjob", "-n", namespace, ...cronJobs, '--patch={"spec":{"suspend":true}}');
});

const readKeys = () => Promise.all(keySecrets.map(secret));

/** The first key encrypts, and all decrypt. */
async function addBarbicanKey(): Promise<void> {
  const { "kek.conf": current } = await secret("barbican-kek");
  const added = current!.replace(/^kek = /m, `kek = ${randomBytes(32).toString("base64url")}=\n$&`);
  const object = await kubectlJson("get", "secret", "barbican-kek", "-n", namespace);
  const input = JSON.stringify({ ...object, data: { "kek.conf": btoa(added) } });
  await run("kubectl", ["replace", "--filename=-"], { input });
}

/** In a project of their own: Barbican wraps a project's key once, with the key that is current then. */
async function storeSecrets(name: string): Promise<void> {
  await openstack("project", "create", name);
  await run("openstack", ["role", "add", "--user", "admin", "--project", name, "admin"]);
  readers.set(`secret ${name}`, await storeSecret(`secret ${name}`, name));
  const { id } = await openstack("credential", "create", "--project", name, "admin", `credential ${name}`);
  readers.set(`credential ${name}`, async () => (await openstack("credential", "show", id)).blob);
}

async function assertReadable(): Promise<void> {
  assert.deepEqual(await Promise.all([...readers.values()].map((read) => read())), [...readers.keys()]);
}

test("A backup is restored by an update, which leaves its Job in the stack", async () => {
  await storeSecrets("before-rotation");
  backup = await takeBackup();
  await genestack("restore", backup, "--stack", "aio", "--yes", "--allow-changes");
  assert.match(await restoreJob(), /backup-restore/);
  await assertReadable();
});

test("The fernet, credential and Barbican keys are rotated after the restore", async () => {
  const restored = await readKeys();
  // Until the primary keys are in no backup, and a credential key of the backup is dropped.
  for (const [index, kind] of ["fernet", "fernet", "credential", "credential", "credential"].entries()) {
    await startJob(`keystone-${kind}-rotate`, `rotate-${index + 1}`);
    await kubectl(
      "wait",
      "-n",
      namespace,
      `job/rotate-${index + 1}`,
      "--for=condition=Complete",
      "--timeout=110s",
    );
  }
  await addBarbicanKey();
  await restart(["keystone", "barbican"]);
  await eventually("the old pods end", 120, async () => {
    const { items } = await kubectlJson(
      "get",
      "pods",
      "-n",
      namespace,
      "-l",
      "app.kubernetes.io/component=api",
    );
    return items.every(({ metadata }: any) => !metadata.deletionTimestamp);
  });

  rotated = await readKeys();
  for (const [index, name] of keySecrets.entries())
    assert.ok(!isDeepStrictEqual(rotated[index], restored[index]), `${name} was not rotated`);
  await storeSecrets("after-rotation");
  await assertReadable();
});

const restoreJob = () =>
  kubectl("get", "jobs", "-n", namespace, "-l", "app.kubernetes.io/component=restore", "-o=name");

async function assertUpdateKeepsKeys(settings: Record<string, unknown>): Promise<void> {
  const job = await restoreJob();
  configure(settings);
  await up();
  assert.notEqual(await restoreJob(), job, "the restore Job did not run again, so this proves nothing");
  // Not deepEqual, which would print the keys.
  assert.ok(isDeepStrictEqual(await readKeys(), rotated), "the keys have changed");
  await assertReadable();
}

test("Removing a service leaves the keys alone", () =>
  assertUpdateKeepsKeys({ services: defaultServices.filter((name) => name !== "skyline") }));

test("Changing a release leaves the keys alone", () =>
  assertUpdateKeepsKeys({ keystone: { release: "2025.1" } }));

test("An update after the backup has expired leaves the keys alone", async () => {
  await takeBackup();
  assert.ok(!(await genestack("backup", "list")).includes(backup));
  await assertUpdateKeepsKeys({ services: undefined });
});
