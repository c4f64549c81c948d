// @needs empty-cluster
// @timeout 7200
import assert from "node:assert/strict";
import { join } from "node:path";
import { before, test } from "node:test";
import { project, state } from "../../lib/paths";
import { run } from "../../lib/run";
import { trustCloud } from "../../local/authorities";
import { writeClouds } from "../../local/clouds";
import { exportCommit } from "../../local/export-commit";
import { prepareFirstServer } from "../../local/first-server";
import { stackOutputs, stackSettings } from "../../local/stack";
import { prepareTools } from "../../local/up";
import { type Api, apiAs } from "../support/api";
import { startEmptyCluster } from "../support/bare-cluster";
import { assertVerified } from "../support/ceph";
import {
  attach,
  boot,
  checksum,
  createVolume,
  fill,
  imageNamed,
  type Instance,
  ssh,
} from "../support/instances";
import { configure, genestack, skipCheckpoints, stackFile, storeSecret } from "../support/operator";
import { withOpenNetwork } from "../support/released";
import { copyStackFiles } from "../support/stack-copy";

/* The ten default services as the program of 96358fd deploys them, with today's images. 4-takeover.test.ts has 8a40adf. */

const old = join(state, "released");
let api: Api;
let instance: Instance;
let readSecret: () => Promise<string>;
let backup: string;
let original: object;

const update = (cwd: string) =>
  run(
    "pulumi",
    ["up", "--yes", "--skip-preview", "--suppress-outputs", "--stack=aio", `--config-file=${stackFile}`],
    {
      cwd,
      timeout: 2400,
    },
  );

async function deployOldCloud(): Promise<void> {
  const stack = { name: "aio", env: await prepareTools() };
  const settings = { ...(await stackSettings(stack)), release: "" };
  Object.assign(process.env, stack.env);
  await startEmptyCluster(settings, 1);
  // The stack file has its salt now.
  copyStackFiles();
  configure({ release: undefined });
  await withOpenNetwork(async () => {
    await update(old);
    await trustCloud(stack.env);
    writeClouds(await stackOutputs(stack));
    await prepareFirstServer(settings, stack.env);
    await createData();
    [backup] = /^\w+/.exec(await run(join(old, "cli/genestack"), ["backup"], { cwd: old }))!;
  });
}

async function createData(): Promise<void> {
  api = await apiAs();
  instance = await boot(api, { imageRef: (await imageNamed(api, "tiny")).id }, "m1.tiny");
  await attach(api, instance, await createVolume(api));
  await fill(instance, "/dev/vdb");
  readSecret = await storeSecret("stored by the old cloud");
  original = await readData();
}

/** Read with a token of the old cloud. */
async function readData(): Promise<object> {
  const list = async (type: string, path: string, key: string) =>
    (await api(type, `GET ${path}`))[key].map(({ id, status }: any) => `${id} ${status}`).sort();
  return {
    instances: await list("compute", "/servers/detail", "servers"),
    volumes: await list("block-storage", "/volumes/detail", "volumes"),
    images: await list("image", "/v2/images", "images"),
    networks: await list("network", "/v2.0/networks", "networks"),
    bootId: await ssh(instance, "cat /proc/sys/kernel/random/boot_id"),
    disk: await checksum(instance, "/dev/vdb"),
    secret: await readSecret(),
  };
}

before(async () => {
  skipCheckpoints();
  await exportCommit("96358fd", old);
  await deployOldCloud();
});

test("One update upgrades the cloud; its data, tokens and running instance stay", async () => {
  await update(project);
  assert.deepEqual(await readData(), original);
});

test("Its old backup is restored, and the cloud works", async () => {
  await api("network", "POST /v2.0/networks", { network: { name: "after the backup" } });
  await genestack("restore", backup, "--stack=aio", "--yes");
  assert.deepEqual(await readData(), original);
  await assertVerified();
});
