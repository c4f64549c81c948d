// @needs default-releases
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { readRecordedMigrations } from "../../components/live/migrations";
import { connect } from "../../lib/kube/client";
import { parse } from "yaml";
import { buildImages } from "../../images";
import { attempt, run } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { startLoop } from "../support/client-loop";
import { createImage, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { configure, genestack, inProject, skipCheckpoints, stackFile } from "../support/operator";
import { copyStackFiles } from "../support/stack-copy";

skipCheckpoints();

/** Their tables need no restore when they return to 2024.1. */
const compatible = ["keystone", "glance", "placement"];

before(async () => {
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
  configure(Object.fromEntries(compatible.map((service) => [service, { replicas: { min: 2, max: 2 } }])));
  await update();
});
after(async () => {
  copyStackFiles();
  for (const name of ["first", "second"])
    for (const kind of kinds) await attempt("openstack", [kind, "delete", name]);
  await up();
});

const kinds = ["user", "network", "image", "volume"];

const update = () => run("pulumi", ["up", "--stack", "aio", "--yes", "--skip-preview"], inProject);

const names = async (kind: string): Promise<string[]> =>
  (await openstack<{ Name: string }[]>(kind, "list")).map(({ Name }) => Name);

async function make(name: string): Promise<void> {
  await openstack("user", "create", name);
  await openstack("network", "create", name);
  await createImage(name, __filename);
  await openstack("volume", "create", "--size", "1", name);
}

/** The settings of the stack, but for the data that it is to have. */
function readStackFile(): Record<string, unknown> {
  const { config } = parse(readFileSync(stackFile, "utf8"));
  delete config["genestack:restore"];
  return config;
}

/** Upgrades services to 2025.1. Returns what takes that back, and gives the command's output. */
async function upgrade(services: string[]): Promise<() => Promise<string>> {
  const settings = readStackFile();
  const [last] = JSON.parse(await genestack("history", "--stack", "aio", "--json", "--last", "1"));
  for (const service of services) {
    const path = ["--path", `genestack:${service}.release`, "2025.1"];
    await run("pulumi", ["config", "set", "--stack", "aio", ...path], inProject);
  }
  await update();
  assert.deepEqual(await releases(services), ["2025.1"]);
  return async () => {
    const output = await genestack("rollback", `${last.number}`, "--stack", "aio", "--yes");
    assert.deepEqual(await releases(services), ["2024.1"]);
    assert.deepEqual(readStackFile(), settings);
    return output;
  };
}

async function objects(kind: string, service: string, component: string): Promise<any[]> {
  const selector = `app.kubernetes.io/name=${service},app.kubernetes.io/component=${component}`;
  const { items } = await kubectlJson("get", kind, "-n", namespace, "-l", selector);
  return items.filter(({ metadata }) => !metadata.deletionTimestamp);
}

let revert: () => Promise<string>;

test("An upgrade runs each service's migrations before its new pods, and no call fails", async (context) => {
  const loop = await startLoop(500);
  context.after(() => loop.stop());

  revert = await upgrade(compatible);

  await loop.stop();
  for (const service of compatible) {
    const pods = await objects("pods", service, "api");
    assert.deepEqual(
      pods.map(({ spec }) => spec.containers[0].image.split(":").pop()),
      ["2025.1", "2025.1"],
    );
    const first = Math.min(...pods.map(({ metadata }) => Date.parse(metadata.creationTimestamp)));
    const migrations = await objects("jobs", service, "db-sync");
    assert.ok(migrations.length > 0);
    for (const { metadata, status } of migrations)
      assert.ok(Date.parse(status.completionTime) <= first, `pods were there before ${metadata.name} ended`);
  }
  assert.deepEqual(loop.failed, []);
  assert.ok(loop.answered > 30, `${loop.answered} calls were answered`);
});

test("It is taken back by one command, with what was written since", async () => {
  await make("first");

  const output = await revert();

  assert.match(
    output,
    /release of keystone: 2025\.1 -> 2024\.1\n.*release of placement.*data is not changed/s,
  );
  for (const kind of kinds) assert.ok((await names(kind)).includes("first"), kind);
});

const recordsOf = async (service: string) =>
  (await readRecordedMigrations(connect()))
    .filter((one) => one.service === service)
    .map(({ release }) => release);

test("An upgrade that has changed tables is taken back with the data of before", async () => {
  const before = await names("user");
  revert = await upgrade(["neutron"]);
  await make("second");
  assert.deepEqual(await recordsOf("neutron"), ["2025.1"]);

  const output = await revert();

  assert.match(output, /release of neutron: 2025\.1 -> 2024\.1\n.*data of \S+ .*before an update/s);
  assert.deepEqual(await names("user"), before);
  assert.deepEqual(await recordsOf("neutron"), ["2024.1"]);
  await make("second");
});

/** Those that the APIs of these services run. */
async function releases(services: string[]): Promise<string[]> {
  const selector = `app.kubernetes.io/name in (${services.join()}), app.kubernetes.io/component=api`;
  const { items } = await kubectlJson<{ items: any[] }>(
    "get",
    "deployments",
    "-n",
    namespace,
    "-l",
    selector,
  );
  const images = items.map(({ spec }) => spec.template.spec.containers[0].image as string);
  assert.equal(images.length, services.length);
  return [...new Set(images.map((image) => image.split(":").pop()!))];
}
