// @needs default-releases
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test, type TestContext } from "node:test";
import { parse } from "yaml";
import { buildImages } from "../../images";
import { attempt, run } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { createImage, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { genestack, inProject, stackFile } from "../support/operator";
import { copyStackFiles } from "../support/stack-copy";

before(async () => {
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
});
after(async () => {
  copyStackFiles();
  for (const name of ["first", "second", "third"])
    for (const kind of ["network", "image", "volume", "user"])
      await attempt("openstack", [kind, "delete", name]);
  await up();
});

const names = async (kind: string): Promise<string[]> =>
  (await openstack<{ Name: string }[]>(kind, "list")).map(({ Name }) => Name);

async function make(name: string): Promise<void> {
  await openstack("user", "create", name);
  await openstack("network", "create", name);
  await createImage(name, __filename);
  await openstack("volume", "create", "--size", "1", name);
}

async function assertThere(...expected: string[]): Promise<void> {
  for (const kind of ["user", "network", "image", "volume"]) {
    const found = (await names(kind)).filter((name) => ["first", "second", "third"].includes(name));
    assert.deepEqual(found.sort(), expected, kind);
  }
}

test("A restore brings back exactly what there was, and the services work with it", async () => {
  await make("first");
  const said = await genestack("backup");
  const [, point] = /^(\S+): \d+ databases and \d+ Secrets .* complete$/m.exec(said) ?? [];
  assert.ok(point, said);
  await make("second");

  await genestack("restore", point, "--stack", "aio", "--yes");

  await assertThere("first");
  await make("third");
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "external", "--wait"];
  await openstack("server", "create", ...what, "restored");
  await run("openstack", ["server", "delete", "--wait", "restored"]);
});

/** The settings of the stack, but for the data that it is to have. */
function readStackFile(): Record<string, unknown> {
  const { config } = parse(readFileSync(stackFile, "utf8"));
  delete config["genestack:restore"];
  return config;
}

/** Upgrades services to 2025.1, writes with them, and goes back; returns what that said. */
async function upgradeAndReturn(context: TestContext, services: string[]): Promise<string> {
  const settings = readStackFile();
  const [last] = JSON.parse(await genestack("history", "--stack", "aio", "--json", "--last", "1"));
  for (const service of services) {
    const path = ["--path", `genestack:${service}.release`, "2025.1"];
    await run("pulumi", ["config", "set", "--stack", "aio", ...path], inProject);
  }
  await run("pulumi", ["up", "--stack", "aio", "--yes", "--skip-preview"], inProject);
  assert.deepEqual(await releases(services), ["2025.1"]);
  await make("second");

  const start = Date.now();
  const said = await genestack("rollback", `${last.number}`, "--stack", "aio", "--yes");
  context.diagnostic(`back after ${Math.round((Date.now() - start) / 1000)} s`);

  assert.deepEqual(await releases(services), ["2024.1"]);
  assert.deepEqual(readStackFile(), settings);
  return said;
}

test("An upgrade is taken back by one command, with what was written since", async (context) => {
  const said = await upgradeAndReturn(context, ["keystone", "glance", "placement"]);
  assert.match(said, /release of keystone: 2025\.1 -> 2024\.1\n.*release of placement.*data is not changed/s);
  await assertThere("first", "second", "third");
  for (const kind of ["network", "image", "volume", "user"])
    await run("openstack", [kind, "delete", "second"]);
});

test("An upgrade that has changed tables is taken back with the data of before", async (context) => {
  const before = await names("user");
  const said = await upgradeAndReturn(context, ["neutron"]);
  assert.match(said, /release of neutron: 2025\.1 -> 2024\.1\n.*data of \S+ .*before an update/s);
  assert.deepEqual(await names("user"), before);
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
