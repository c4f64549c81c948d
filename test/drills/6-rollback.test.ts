// @needs default-releases
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { buildImages } from "../../images";
import { attempt } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { eventually, kubectl, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { blockWith, follow } from "../support/manual";
import { boot, configure, genestack, skipCheckpoints, stackFile } from "../support/operator";
import { copyStackFiles, stackFolder } from "../support/stack-copy";

after(async () => {
  copyStackFiles();
  await attempt("openstack", ["server", "delete", "--wait", "rolled-back"]);
  await attempt("openstack", ["network", "delete", "before-upgrade"]);
  skipCheckpoints();
  await up();
});

/** The images of a Neutron component's objects, by their names. */
async function imagesOf(kind: string, component: string): Promise<[name: string, image: string][]> {
  const selector = `app.kubernetes.io/name=neutron,app.kubernetes.io/component=${component}`;
  const { items } = await kubectlJson<{ items: any[] }>("get", kind, "-n", namespace, "-l", selector);
  return items.map(({ metadata, spec }) => [metadata.name, spec.template.spec.containers[0].image]);
}

/** Starts an update, and kills it with two Ctrl-C once `until` has returned. */
async function killUpdate(settings: Record<string, unknown>, until: () => Promise<unknown>): Promise<void> {
  configure(settings);
  const args = ["up", "--stack", "aio", "--yes", "--skip-preview"];
  const update = spawn("pulumi", args, { cwd: stackFolder, stdio: "ignore" });
  const ended = once(update, "exit");
  await until();
  // The first signal would wait for the objects.
  update.kill("SIGINT");
  await sleep(1000);
  update.kill("SIGINT");
  assert.notEqual((await ended)[0], 0);
}

/** Stops Neutron's migration to 2025.1 once its first schema change has begun. */
async function suspendMigration(): Promise<void> {
  const job = await eventually("the migration", 600, async () => {
    const jobs = await imagesOf("jobs", "db-sync");
    return jobs.find(([, image]) => image.endsWith(":2025.1"))?.[0];
  });
  const atJob = ["-n", namespace, `job/${job}`];
  await eventually("a schema change", 200, async () =>
    /Running upgrade \w+ ->/.test(await kubectl("logs", ...atJob)),
  );
  await kubectl("patch", ...atJob, '--patch={"spec":{"suspend":true}}');
}

/** A patch that only adds a field, with which a workload's new pods cannot be scheduled. */
const unschedulable = (name: string) => ({
  target: { kind: "Deployment", name },
  patch: { spec: { template: { spec: { nodeSelector: { missing: "true" } } } } },
});

/** Names of the workloads whose pod templates contain this text. */
async function workloadsWith(text: string): Promise<string[]> {
  const { items } = await kubectlJson("get", "deployments,statefulsets,daemonsets", "-n", namespace);
  return items
    .filter(({ spec }) => JSON.stringify(spec.template).includes(text))
    .map(({ metadata }) => metadata.name);
}

const stuckWorkloads = () => workloadsWith('"missing":"true"');
const untilStuck = (count: number) =>
  eventually("the rollouts", 600, async () => (await stuckWorkloads()).length === count);

async function lastUpdate(): Promise<string> {
  const [last] = JSON.parse(await genestack("history", "--stack", "aio", "--json", "--last", "1"));
  return `${last.number}`;
}

/** The provider's own update follows forced patches, and changes no object. */
async function assertNoChanges(): Promise<void> {
  const { steps } = JSON.parse(await follow("pulumi preview --json --stack aio"));
  const changes = steps.filter(({ op, urn }) => op !== "same" && !urn.includes("::pulumi:providers:"));
  assert.deepEqual(
    changes.map(({ urn }) => urn),
    [],
  );
}

test("One rollback takes back a Neutron upgrade that was killed during its migration", async (context) => {
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
  const { id } = await openstack("network", "create", "before-upgrade");
  await openstack("subnet", "create", "--network", id, "--subnet-range", "192.0.2.0/24", "before-upgrade");
  const last = await lastUpdate();
  await killUpdate({ neutron: { release: "2025.1" } }, suspendMigration);

  const start = Date.now();
  const output = await genestack("rollback", last, "--stack", "aio", "--yes");
  context.diagnostic(`rolled back in ${Math.round((Date.now() - start) / 1000)} s`);

  assert.match(output, /release of neutron: 2025\.1 -> 2024\.1\n.*data of \S+ .*before an update/s);
  const [api] = await imagesOf("deployments", "api");
  assert.match(api![1], /:2024\.1$/);
  assert.deepEqual(await workloadsWith(":2025.1"), []);
  // Nova waits for OVN to bind the port.
  assert.equal((await boot("rolled-back", id)).status, "ACTIVE");
});

test("A rollback takes back the rollouts of a killed upgrade, and deletes its new workloads", async () => {
  const last = await lastUpdate();
  const settings = {
    neutron: { release: "2025.1", patches: [unschedulable("neutron-periodic")] },
    placement: { patches: [unschedulable("placement-api")] },
  };
  await killUpdate(settings, () => untilStuck(2));

  await genestack("rollback", last, "--stack", "aio", "--yes");

  assert.deepEqual([await stuckWorkloads(), await workloadsWith(":2025.1")], [[], []]);
  await assertNoChanges();
});

const recoverAsDocumented = () =>
  follow(blockWith("docs/operate/updates.md", "pulumi cancel").replaceAll("--stack base", "--stack aio"));

test("The manual's commands revert an update that was killed during a rollout", async () => {
  const before = readFileSync(stackFile);
  await killUpdate({ placement: { patches: [unschedulable("placement-api")] } }, () => untilStuck(1));
  writeFileSync(stackFile, before);

  await recoverAsDocumented();

  assert.deepEqual(await stuckWorkloads(), []);
  await assertNoChanges();
});

const patchMariaDb = (annotations: object, spec = {}) => ({
  database: { patches: [{ target: { kind: "MariaDB" }, patch: { metadata: { annotations }, spec } }] },
});

test("A killed upgrade of MariaDB is reverted only if the downgrade is allowed", async () => {
  const image = async () => (await kubectlJson("get", "mariadb/database", "-n", namespace)).spec.image;
  const [before, released] = [readFileSync(stackFile), await image()];
  const missing = released.replace(/:[^:]+$/, ":99.0");
  // Keeps the provider waiting, so that the state lacks the change.
  const never = { "pulumi.com/waitFor": "condition=Never" };
  await killUpdate(patchMariaDb(never, { image: missing }), () =>
    eventually("the new image", 600, async () => (await image()) === missing),
  );
  writeFileSync(stackFile, before);

  await assert.rejects(recoverAsDocumented(), /cannot downgrade from 99\.0/);
  assert.equal(await image(), missing);

  configure(patchMariaDb({ "genestack.io/allow-downgrade": "true" }));
  await recoverAsDocumented();

  assert.equal(await image(), released);
  await eventually("the APIs", 300, () => openstack("network", "list"));
  await assertNoChanges();
});
