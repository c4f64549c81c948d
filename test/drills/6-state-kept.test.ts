// @spoils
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
import { startEmptyCluster } from "../support/bare-cluster";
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

skipCheckpoints();

let store: OwnStore;
before(async () => {
  store = await startOwnStore();
  configure({ backup: { target: { type: "s3", ...objectStore } } });
});
after(async () => {
  await make("destroy");
  store.stop();
});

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
  await startEmptyCluster(readSettings(parse(readFileSync(stackFile, "utf8")).config), 1);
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
