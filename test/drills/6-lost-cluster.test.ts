// @spoils
// @timeout 5400
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { parse } from "yaml";
import { run } from "../../lib/run";
import { trustCloud } from "../../local/authorities";
import { guestImage } from "../../local/guest-image";
import { deleteCluster } from "../../local/node";
import { objectStore } from "../../local/node/object-store";
import { readSettings } from "../../settings/read";
import { startBareCluster, startEmptyCluster } from "../support/bare-cluster";
import { createImage, eventually, kubectl, make, openstack, up } from "../support/cloud";
import { type OwnStore, startOwnStore, useStore } from "../support/object-store";
import {
  boot,
  configure,
  genestack,
  inProject,
  skipCheckpoints,
  stackFile,
  storeSecret,
} from "../support/operator";
import { project } from "../support/preview";
import { copyStackFiles, stackFolder } from "../support/stack-copy";

/* The same cloud loses its cluster twice: first with its Pulumi state kept, and then without. */

skipCheckpoints();

const backup = { target: { type: "s3", ...objectStore } };

let store: OwnStore;
before(async () => {
  store = await startOwnStore();
  configure({ backup });
});
after(() => store.stop());

const settings = () => readSettings(parse(readFileSync(stackFile, "utf8")).config);

const clusterId = () => kubectl("get", "namespace", "kube-system", "-o=jsonpath={.metadata.uid}");

async function awaitLog(): Promise<void> {
  const now = new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  await eventually("the log has all changes", 240, async () => {
    const backups: { until?: string }[] = JSON.parse(await genestack("backup", "list", "--json"));
    return backups.some(({ until = "" }) => until > now);
  });
}

test("A cloud whose cluster is destroyed and whose state is kept comes back with one command", async (context) => {
  await useStore(store.objects);
  await up();
  const readSecret = await storeSecret("before the loss");
  const network = await openstack("network", "create", "before-loss");
  await openstack(
    "subnet",
    "create",
    "--network",
    network.id,
    "--subnet-range",
    "192.0.2.0/24",
    "before-loss",
  );
  await awaitLog();

  const lost = await clusterId();
  await deleteCluster();
  await startEmptyCluster(settings(), 1);
  assert.notEqual(await clusterId(), lost);
  await useStore(store.objects);
  const start = Date.now();
  const output = await genestack("restore", "latest", "--stack", "aio", "--yes");
  context.diagnostic(`restored in ${Math.round((Date.now() - start) / 1000)} s`);

  assert.match(output, /moves to cluster/);
  await genestack("unfreeze", "--all", "--yes");
  // The gateway has a new CA. The client keeps its password.
  await trustCloud({});
  assert.equal(await readSecret(), "before the loss");
  // Backups hold no image data.
  await createImage("after-loss", await guestImage());
  assert.equal((await boot("after-loss", network.id, "after-loss")).status, "ACTIVE");
  await run("pulumi", ["preview", "--stack", "aio", "--expect-no-changes"], inProject);
});

/** Makes users for a while; returns when each of them was acknowledged. */
async function makeUsers(seconds: number): Promise<Map<string, number>> {
  const made = new Map<string, number>();
  const end = Date.now() + seconds * 1000;
  while (Date.now() < end) {
    const name = `user-${made.size}`;
    await openstack("user", "create", name);
    made.set(name, Date.now());
  }
  return made;
}

test("A cloud that is lost with its cluster and its state comes back with all that was a minute old", async (context) => {
  await awaitLog();
  const made = await makeUsers(120);
  const lost = Date.now();

  await startBareCluster(settings(), 1);
  // The new state has another salt.
  copyStackFiles();
  configure({ backup });
  await useStore(store.objects);
  await genestack("restore", "latest", "--stack", "aio", "--yes");

  // It tells clients of the new authority, and of the new password of admin.
  assert.equal((await make("up", `GENESTACK_OVERLAY=${stackFolder}`)).code, 0);
  const users = await run("bash", ["-c", ". .genestack/env; openstack user list -f value -c Name"], {
    cwd: project,
  });
  const found = new Set(users.split("\n"));
  const missing = [...made].filter(([name]) => !found.has(name)).map(([, time]) => (lost - time) / 1000);
  context.diagnostic(`${made.size} users, and none of the last ${Math.round(Math.max(0, ...missing))} s`);
  assert.ok(
    missing.every((age) => age < 60),
    `lost: ${missing.join()}`,
  );
  assert.ok(made.size > 20);
});
