import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { beforeEach, test } from "node:test";
import { upgradedText } from "../../../cli/upgrade/path";
import { withRelease } from "../../../cli/upgrade/stack-file";
import { draftUpgrade } from "../../../cli/upgrade/steps";
import { run } from "./run";
import { calls, config, give, settings, stackFile, update, useStubs, writeStack } from "./stubs";

useStubs();

const cloud = { ...config, imageRegistry: "genestack.local", services: ["keystone", "placement"] };
const upgrade = (release = "2026.1", ...args: string[]) =>
  run("upgrade", release, "--apply", "--yes", "--health-timeout=0", ...args);

const workloads = (readyReplicas: number) => ({
  items: ["nova", "keystone"].map((name) => ({
    kind: "Deployment",
    metadata: { name: `${name}-api`, labels: { "app.kubernetes.io/name": name } },
    spec: { replicas: 2, selector: { matchLabels: { name } }, template: { spec: { containers: [] } } },
    status: { readyReplicas },
  })),
});

function deployed(more: Record<string, unknown> = {}) {
  writeStack({ ...cloud, ...more });
  give("history", [update({ ...cloud, ...more })]);
}

const verbs = { "kubectl create": "backup", "pulumi up": "up", "kubectl rollout restart": "restart" };
const changes = () =>
  [...calls().matchAll(RegExp(Object.keys(verbs).join("|"), "g"))].map(
    ([call]) => verbs[call as keyof typeof verbs],
  );

async function assertRefused(message: RegExp, ...args: string[]) {
  const before = readFileSync(stackFile(), "utf8");
  await assert.rejects(upgrade("2026.1", ...args), message);
  assert.equal(readFileSync(stackFile(), "utf8"), before);
  assert.deepEqual(changes(), []);
}

beforeEach(() => {
  deployed();
  give("health", workloads(2));
  give("unhealthy", workloads(1));
});

test("The steps run in order, and leave one release setting", async () => {
  const { steps } = JSON.parse((await upgrade("2026.1", "--json")).out);
  assert.deepEqual(
    steps.map(({ services, release }: any) => `${services} ${release}`),
    ["keystone 2025.1", "placement 2025.1", "keystone 2026.1", "placement 2026.1"],
  );
  // An update that changes a schema takes its own backup.
  assert.deepEqual(changes(), ["backup", "up", "backup", "up", "up", "up", "restart", "up"]);
  assert.match(calls(), /rollout restart deployment\/nova-api$/m);
  assert.equal(String(settings()["genestack:release"]), "2026.1");
  assert.equal(settings()["genestack:keystone"], undefined);
});

test("An upgraded cloud is left alone", async () => {
  deployed({ release: "2026.1" });
  for (const release of ["2025.1", "2026.1"])
    assert.match((await upgrade(release)).out, /^All services have/);
  assert.deepEqual(changes(), []);
});

test("A service that is ahead keeps its release, also beside an encrypted value", async () => {
  const keystone = { release: "2026.1", unchecked: { "keystone.conf": { a: { b: { secure: "v1:x" } } } } };
  deployed({ keystone });
  assert.match((await upgrade("2025.1")).out, /1\. placement to 2025\.1\n {2}2\. restart/);
  assert.deepEqual(settings()["genestack:keystone"], keystone);
});

test("With published images, Skyline stops at 2025.1, and needs no release of its own", async () => {
  const file = "config:\n  genestack:footprint: base\n  genestack:domain: cloud.example.org\n";
  const skylineOf = async (text: string) => {
    const { steps, settings, finalFile } = await draftUpgrade("base", text, "2026.1");
    const releases = steps.filter(({ services }) => services.includes("skyline")).map((step) => step.release);
    return { releases, message: upgradedText(settings, "2026.1"), finalFile };
  };
  const published = await skylineOf(file);
  assert.deepEqual(published.releases, ["2025.1"]);
  assert.match(published.message, /except those without a published image: skyline\.$/);
  assert.equal(published.finalFile, `${file}  genestack:release: 2026.1\n`);
  assert.deepEqual((await draftUpgrade("base", published.finalFile, "2026.1")).steps, []);
  const newer = await skylineOf(`${file}  genestack:release: "2025.2"\n`);
  assert.deepEqual(newer.releases, []);
  assert.match(newer.finalFile!, /genestack:skyline:\s+release: 2025\.2/);
  const own = await skylineOf(`${file}  genestack:imageRegistry: registry.example.org\n`);
  assert.deepEqual(own.releases, ["2025.1", "2026.1"]);
});

test("After a failed or killed update, a second run finishes it first, even on an unhealthy cloud", async () => {
  give("up", "echo pulumi:pulumi:Stack; mv health healthy; cp unhealthy health; exit 1");
  await assert.rejects(upgrade(), /fix: genestack upgrade 2026\.1 --apply --stack base/);
  give("up", "cp healthy health");
  assert.match((await upgrade()).out, /1\. finish the pending update\n {2}2\. placement to 2025\.1/);
});

test("A step that leaves pods unready is the last", async () => {
  give("up", "cp unhealthy health");
  await assert.rejects(upgrade(), /not healthy[^]*deployment\/nova-api has 1 of 2 pods ready/);
  assert.deepEqual(changes(), ["backup", "up"]);
});

test("A failed backup stops its step", async () => {
  give("status", { status: { conditions: [{ type: "Failed", status: "True" }] } });
  await assert.rejects(upgrade(), /the Job failed/);
  assert.deepEqual(changes(), ["backup"]);
  assert.equal(settings()["genestack:keystone"], undefined);
});

test("An edit of the stack file during an update is kept, and stops the upgrade", async () => {
  give("up", "echo '# edited' >>Pulumi.base.yaml");
  await assert.rejects(upgrade(), /was edited during the upgrade/);
  assert.match(readFileSync(stackFile(), "utf8"), /# edited/);
});

test("Nothing starts on an unhealthy cloud or on another cluster", async () => {
  await assertRefused(/not a number of seconds/, "--health-timeout=soon");
  give("health", workloads(0));
  await assertRefused(/not healthy/);
  give("identity", "cluster-2 namespace-2");
  give("workloads", "");
  await assertRefused(/does not have the cloud of stack "base"/);
});

test("Settings that would stop a later step are refused before the first", async () => {
  deployed({ placement: { image: "genestack.local/placement:mine" } });
  await assertRefused(/genestack:placement\.image would keep placement/);
  // One object in two places is written as an anchor and an alias.
  const shared = { replicas: { min: 2, max: 2 } };
  deployed({ keystone: shared, placement: shared });
  await assertRefused(/release of placement cannot be set separately/);
  deployed({ keystone: { config: { "keystone.conf": { eventlet_server: { public_port: 5000 } } } } });
  await assertRefused(/eventlet_server/);
});

test("Other pending changes need --allow-changes, also beside a pending release", async () => {
  give("preview", { steps: [{ op: "update", urn: "urn:pulumi:base::genestack::a:b:StatefulSet::cache" }] });
  await assertRefused(/did not cause/);
  writeStack({ ...cloud, services: ["keystone"], keystone: { release: "2025.1" } });
  await assertRefused(/not deployed: genestack:services/);
  assert.equal((await upgrade("2026.1", "--allow-changes")).code, 0);
});

test("A stack file with a BOM and CRLF line endings is upgraded", async () => {
  writeFileSync(stackFile(), `\uFEFF${readFileSync(stackFile(), "utf8").replaceAll("\n", "\r\n")}`);
  await upgrade();
  assert.equal(String(settings()["genestack:release"]), "2026.1");
});

test("Setting a release keeps comments, octal numbers and JSON text", () => {
  const file = "config:\n  genestack:nova:\n    mode: 0640 # why\n";
  assert.equal(withRelease(withRelease(file, "nova", "2025.1"), "nova", undefined), file);
  assert.match(
    withRelease(`config:\n  genestack:nova: '{"workers":2}'\n`, "nova", "2025.1"),
    /'{"workers":2,"release":"2025.1"}'/,
  );
});
