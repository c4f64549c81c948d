import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { defaultsIn, undeployed, withSettingsOf } from "../../../cli/rollback/stack-file";
import { checkTables, checkUpgradePaths } from "../../../components/checks/schemas";
import { migrationsOf } from "../../../components/live/migrations";
import { cloudSettings } from "../../../settings/read";
import { run } from "./run";
import {
  calls,
  folder,
  give,
  giveLines,
  point,
  settings,
  stackFile,
  state,
  update,
  useStubs,
  writeStack,
} from "./stubs";

useStubs();

const base = { footprint: "aio", domain: "192.0.2.1" };
const upgraded = { ...base, neutron: { release: "2025.1" } };
const backup = (name: string, release: string) => ({
  ...point,
  name,
  releases: { neutron: release, nova: release },
});
const beforeUpgrade = backup("20261222T091500Z", "2024.1");

function job(service: string, tag: string, status: object, component = "db-sync") {
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: {
      name: `${service}-${component}-${tag}`,
      creationTimestamp: tag === "2024.1" ? "2026-12-01T00:00:00Z" : "2026-12-22T09:30:00Z",
      labels: { "app.kubernetes.io/name": service, "app.kubernetes.io/component": component },
    },
    spec: { template: { spec: { containers: [{ image: `${service}:${tag}` }] } } },
    status,
  };
}
const done = { completionTime: "2026-12-22T09:31:00Z", conditions: [{ type: "Complete", status: "True" }] };
const failed = { failed: 7, conditions: [{ type: "Failed", status: "True" }] };
const old = job("neutron", "2024.1", done);

/** A cloud after update 1 and an upgrade with that result. */
function afterUpgrade(result: string, jobs: object[], config: Record<string, unknown> = upgraded): void {
  writeStack(config);
  give("history", [{ ...update(config), result }, update(base)]);
  give("jobs", { items: jobs });
  giveLines(backup("20261222T100000Z", "2025.1"), beforeUpgrade, backup("20261221T000000Z", "2024.1"));
}
const restored = (): string | undefined => settings()["genestack:restore"]?.point;

for (const [name, result, jobs, expected] of [
  ["succeeded", "succeeded", [job("neutron", "2025.1", done)], beforeUpgrade.name],
  ["failed after its migration", "failed", [old, job("neutron", "2025.1", done)], beforeUpgrade.name],
  ["failed during its migration", "failed", [old, job("neutron", "2025.1", failed)], beforeUpgrade.name],
  [
    "failed with an image whose tag has no release",
    "failed",
    [old, job("neutron", "ours", failed)],
    beforeUpgrade.name,
  ],
  ["failed before its migration", "failed", [old], undefined],
  ["could not pull its image", "failed", [old, job("neutron", "2025.1", { active: 1, ready: 0 })], undefined],
] as const)
  test(`The rollback of an upgrade that ${name} ${expected ? "restores the backup" : "keeps the data"}`, async () => {
    afterUpgrade(result, [...jobs]);
    const { out } = await run("rollback", "1", "--stack", "acme/genestack/base", "--yes");
    assert.match(out, /release of neutron: 2025\.1 -> /);
    assert.deepEqual([restored(), settings()["genestack:neutron"]], [expected, undefined]);
  });

test("With --json, a rollback names the backup that it restored", async () => {
  afterUpgrade("succeeded", [job("neutron", "2025.1", done)]);
  const { out, err } = await run("rollback", "1", "--yes", "--json");
  assert.match(err, /release of neutron: 2025\.1 -> /);
  assert.equal(JSON.parse(out).backup, beforeUpgrade.name);
});

for (const [name, jobs, version, expected] of [
  ["changed the schema, although its Job was deleted", [old], "2", beforeUpgrade.name],
  ["left the schema as it was, although no Job says so", [], "1", undefined],
] as const)
  test(`The databases decide where an upgrade ${name}`, async () => {
    afterUpgrade("failed", [...jobs]);
    giveLines({ ...beforeUpgrade, schemas: { neutron: "1", nova: "5" } });
    give("versions", `neutron\t${version}\nnova\t6\n`);
    await run("rollback", "1", "--yes");
    assert.equal(restored(), expected);
  });

test("Data stays where the older release reads the same schema", async () => {
  afterUpgrade("succeeded", [job("glance", "2025.1", done)], { ...base, glance: { release: "2025.1" } });
  assert.match((await run("rollback", "1", "--yes")).out, /data is not changed/);
  assert.equal(restored(), undefined);
});

test("Data stays where no release becomes older, and a move is not repeated", async () => {
  afterUpgrade("succeeded", [job("neutron", "2025.1", done)]);
  give("history", [update(upgraded), update({ ...upgraded, cache: { memory: 32 }, moveToCluster: "old" })]);
  await run("rollback", "1", "--yes");
  assert.deepEqual(
    Object.keys(settings()).sort(),
    ["cache", "domain", "footprint", "neutron"].map((key) => `genestack:${key}`),
  );
});

test("A migration whose Job was deleted counts, as it does in the preflight, even if it left the schema alone", async () => {
  const { metadata, spec } = job("neutron", "2025.1", {}, "api");
  const managedFields = [{ manager: "pulumi-kubernetes", time: "2026-12-22T09:32:00Z" }];
  const api = { urn: "api", outputs: { kind: "Deployment", metadata: { ...metadata, managedFields }, spec } };
  const encrypted = { ...api, outputs: { ...api.outputs, spec: { ciphertext: "v1:AA==" } } };
  for (const [resource, expected] of [
    [encrypted, undefined],
    [api, beforeUpgrade.name],
  ]) {
    afterUpgrade("succeeded", []);
    giveLines({ ...beforeUpgrade, schemas: { neutron: "7" } });
    give("versions", "neutron\t7\n");
    give("state", {
      deployment: { ...state.deployment, resources: [...state.deployment.resources, resource] },
    });
    await run("rollback", "1", "--yes");
    assert.equal(restored(), expected);
  }
});

test("Nova's API database counts, which is migrated first", async () => {
  const jobs = [job("nova", "2024.1", done), job("nova", "2025.1", failed, "api-db-sync")];
  afterUpgrade("failed", jobs, { ...base, nova: { release: "2025.1" } });
  await run("rollback", "1", "--yes");
  assert.match(calls(), /^kubectl get jobs .*api-db-sync/m);
  assert.equal(restored(), beforeUpgrade.name);
});

test("A migration that outlives a killed Pulumi is stopped before the restore, and deleted after it", async () => {
  afterUpgrade("failed", [old, job("neutron", "2025.1", { active: 1, ready: 1 })]);
  give("history", [update(base)]);
  give("state", { deployment: { ...state.deployment, pending_operations: [{}] } });
  give("up", "echo 'error: the stack is currently locked' >&2; exit 255");
  const before = readFileSync(stackFile(), "utf8");
  await assert.rejects(run("rollback", "1", "--yes"), /currently locked[^]*pulumi cancel --stack base/);
  assert.equal(readFileSync(stackFile(), "utf8"), before);
  assert.match(calls(), /"suspend":true[^]*^pulumi up[^]*"suspend":false/m);
  assert.doesNotMatch(calls(), /^kubectl delete job /m);

  give("calls", "");
  give("up", "");
  assert.match((await run("rollback", "1", "--yes")).out, /release of neutron: 2025\.1 -> /);
  assert.equal(restored(), beforeUpgrade.name);
  assert.match(
    calls(),
    /"suspend":true[^]*^kubectl delete pods[^]*^pulumi up[^]*^kubectl delete job neutron-db-sync-2025/m,
  );
});

test("A migration that has not started is deleted before the update", async () => {
  afterUpgrade("failed", [old, job("neutron", "2025.1", { active: 1, ready: 0 })]);
  await run("rollback", "1", "--yes");
  assert.match(calls(), /^kubectl delete job neutron-db-sync-2025[^]*^pulumi up/m);
});

test("A rollback stops if a migration starts during its preview", async () => {
  afterUpgrade("failed", [old, job("neutron", "2025.1", { active: 1, ready: 0 })]);
  give("started", { items: [old, job("neutron", "2025.1", { active: 1, ready: 1 })] });
  give("fault", 'if grep -q "^pulumi preview" calls; then cp started jobs; fi');
  await assert.rejects(run("rollback", "1", "--yes"), /neutron-db-sync-2025.1 has started since the plan/);
  assert.doesNotMatch(calls(), /^pulumi up|^kubectl delete job /m);
});

test("A rollback deletes the workloads that a killed update was creating, unless it has adopted them", async () => {
  const cloud = "genestack:index:Cloud$";
  const pending = (kind, name, { type = "creating", parent = cloud } = {}) => {
    const token = `kubernetes:${kind === "Secret" ? "core" : "apps"}/v1:${kind}`;
    const inputs = { kind, metadata: { name, namespace: "openstack" } };
    return {
      type,
      resource: { urn: `urn:pulumi:base::genestack::${parent}${token}::${name}`, type: token, inputs },
    };
  };
  const adopted = pending("Deployment", "adopted");
  const pending_operations = [
    pending("Deployment", "neutron-periodic"),
    adopted,
    pending("Deployment", "updated", { type: "updating" }),
    pending("Deployment", "of-the-program", { parent: "" }),
    pending("Secret", "keys"),
  ];
  afterUpgrade("failed", [old]);
  give("state", { deployment: { ...state.deployment, pending_operations } });
  const resources = [
    ...state.deployment.resources,
    { ...adopted.resource, outputs: adopted.resource.inputs },
  ];
  give("next-state", { deployment: { ...state.deployment, resources, pending_operations } });

  give("up", "echo pulumi:pulumi:Stack; exit 1");
  await assert.rejects(run("rollback", "1", "--yes"), /the update failed/);
  assert.doesNotMatch(calls(), /^kubectl delete (Deployment|Secret)/m);

  give("up", "cp next-state state");
  await run("rollback", "1", "--yes");
  assert.deepEqual(calls().match(/^kubectl delete (Deployment|Secret)( \S+){3}/gm), [
    "kubectl delete Deployment --field-selector=metadata.name=neutron-periodic --namespace=openstack --selector=app.kubernetes.io/part-of=genestack",
  ]);
});

test("A backup from after the migration, or an unreadable one, is never the way back", async () => {
  afterUpgrade("failed", [old, job("neutron", "2025.1", failed)]);
  giveLines(backup("20261222T100000Z", "2024.1"), { name: beforeUpgrade.name, unreadable: "damaged" });
  await assert.rejects(
    run("rollback", "1", "--yes"),
    /no readable backup has the database schema of neutron 2024\.1/,
  );
  await assert.rejects(run("rollback", "2", "--yes"), /update 2 of stack "base" failed or does not exist/);
  assert.doesNotMatch(calls(), /^pulumi up/m);
});

test("A rollback stops on pending changes, and names the settings that it cannot bring back", async () => {
  afterUpgrade("succeeded", [job("neutron", "2025.1", done)]);
  const first = update(base);
  first.config!["genestack:imageRegistryLogin"] = { secret: true };
  give("history", [update(upgraded), first]);
  give("preview", { steps: [{ op: "update", urn: "urn:pulumi:base::genestack::a:b:Deployment::nova-api" }] });
  await assert.rejects(run("rollback", "1", "--yes"), /did not cause/);
  assert.match(
    (await run("rollback", "1", "--yes", "--allow-changes")).out,
    /imageRegistryLogin keeps its current value/,
  );
});

test("The preflight refuses both the old release and a further upgrade on a half-migrated schema", () => {
  const migrations = migrationsOf([old, job("neutron", "2025.1", failed)]);
  const withNeutron = (release: string) =>
    cloudSettings({ footprint: "aio", domain: "192.0.2.1", neutron: { release } });
  assert.equal(checkTables(migrations, withNeutron("2024.1")).length, 1);
  assert.deepEqual(checkTables(migrations, withNeutron("2025.1")), []);
  assert.equal(checkUpgradePaths(migrations, withNeutron("2025.2")).length, 1);
  const later = { ...old, metadata: { ...old.metadata, creationTimestamp: "2026-12-23T00:00:00Z" } };
  assert.deepEqual(
    checkTables(migrationsOf([later, job("neutron", "2025.1", failed)]), withNeutron("2024.1")),
    [],
  );
});

const file = `# Of the team
config:
  genestack:footprint: base # three nodes
  genestack:cache: { memory: 64 }
  genestack:keystone:
    release: "2025.1"
  genestack:imageRegistryLogin:
    password: { secure: v1:abc }
  genestack:queue: { memory: 4Gi }
  genestack:restore: { point: latest }
encryptionsalt: v1:def
`;

test("The stack's file gets the settings of then, and keeps comments, secrets and the data that was asked for", () => {
  const record = update({
    footprint: "base",
    cache: { memory: 32 },
    keystone: {},
    restore: {},
    region: "RegionOne",
  });
  record.config!["genestack:imageRegistryLogin"] = { secret: true };
  const declared =
    'config: { "genestack:keystone": { default: {} }, "genestack:region": { default: RegionOne } }';
  assert.equal(
    withSettingsOf(file, record, defaultsIn(declared)),
    `# Of the team
config:
  genestack:footprint: base # three nodes
  genestack:cache:
    memory: 32
  genestack:imageRegistryLogin:
    password: { secure: v1:abc }
  genestack:restore: { point: latest }
encryptionsalt: v1:def
`,
  );
});

test("A rollback quotes strings that Pulumi would read as a date or a number", () => {
  const record = update({ resources: { built: "2026-12-01", serial: "1_000", disk: 1 } });
  assert.equal(
    withSettingsOf("config:\n  genestack:resources: {}\n", record, {}),
    'config:\n  genestack:resources:\n    built: "2026-12-01"\n    serial: "1_000"\n    disk: 1\n',
  );
});

test("Settings that no update has had are known", () => {
  const record = update({ footprint: "base", cache: { memory: 64 }, keystone: { release: "2025.1" } });
  record.config!["genestack:imageRegistryLogin"] = { secret: true };
  assert.deepEqual(undeployed(file, record), ["genestack:queue", "genestack:restore"]);
  assert.deepEqual(undeployed("config:\n", record), []);
});

test("Undeployed settings are overwritten only if git has them", async (context) => {
  const shell = (script: string) => execSync(script, { cwd: folder, stdio: "ignore" });
  context.after(() => shell("rm -rf .git .gitignore"));
  afterUpgrade("succeeded", [job("neutron", "2025.1", done)]);
  writeStack({ ...upgraded, region: "draft" });
  for (const step of ["true", "git init", "echo Pulumi.base.yaml >.gitignore"]) {
    shell(step);
    await assert.rejects(
      run("rollback", "1", "--yes"),
      /neither committed nor deployed: genestack:region/,
      step,
    );
  }
  shell("git add -f Pulumi.base.yaml; git -c user.name=test -c user.email=test@example.org commit -m draft");
  await run("rollback", "1", "--yes");
  assert.equal(settings()["genestack:region"], undefined);
});
