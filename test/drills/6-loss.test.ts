// @spoils
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { parse } from "yaml";
import { run } from "../../lib/run";
import { objectStore } from "../../local/node/object-store";
import { readSettings } from "../../settings/read";
import { startBareCluster } from "../support/bare-cluster";
import { eventually, make, openstack, up } from "../support/cloud";
import { type OwnStore, startOwnStore, useStore } from "../support/object-store";
import { configure, genestack, stackFile } from "../support/operator";
import { project } from "../support/preview";
import { copyStackFiles, stackFolder } from "../support/stack-copy";

const backup = { target: { type: "s3", ...objectStore } };

let store: OwnStore;
before(async () => {
  store = await startOwnStore();
  configure({ backup });
});
after(async () => {
  await make("destroy");
  store.stop();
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
  await useStore(store.objects);
  await up();
  await eventually("log", 120, async () =>
    (await genestack("backup", "list", "--json")).includes('"until": "'),
  );
  const made = await makeUsers(120);
  const lost = Date.now();

  await startBareCluster(readSettings(parse(readFileSync(stackFile, "utf8")).config), 1);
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
