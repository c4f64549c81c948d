import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, test } from "node:test";
import type { BackupsArgs } from "../../../components/backup";
import { backupValues } from "../../../components/backup/values";
import { restoreAndHangUp } from "./hangup";
import { run } from "./run";
import {
  calls,
  config,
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

const args = {
  namespace: "openstack",
  images: { mariadb: "mariadb", openstack: "openstack" },
  keys: ["barbican-kek"],
  target: { type: "volume", size: "1Gi" },
  schedule: "15 1 * * *",
  keep: { points: 1, days: 1 },
  cache: { servers: ["cache:11211"] },
  releases: {},
} as BackupsArgs;
const { cronJobs } = backupValues(args, { host: "database", port: 3306, reader: "reader", root: "root" });
const { init, command, env, suspend } = cronJobs!["direct-restore"]!;
const pod = {
  initContainers: Object.values(init!).map((one) => ({ ...one, env })),
  containers: [{ command }],
};

beforeEach(() => {
  give("template", { spec: { jobTemplate: { spec: { template: { spec: pod } } } } });
  giveLines({ ...point, origin: "namespace-1" });
});

const restore = (...more: string[]) => run("restore", "latest", "--yes", ...more);
const updates = () => calls().match(/^pulumi up/gm)?.length ?? 0;

test("A backup of the unchanged stack is restored without an update, after a backup", async () => {
  const file = readFileSync(stackFile(), "utf8");
  assert.equal((await restore()).code, 0);
  assert.deepEqual([updates(), readFileSync(stackFile(), "utf8"), suspend], [0, file, true]);
  assert.match(
    calls(),
    /"before","[^"]+","(20261222T011500Z at \w+)"[^]*"fetch","20261222T011500Z","[^"]+"\].*"\1"\][^]*kubectl rollout restart statefulset/,
  );
  assert.doesNotMatch(calls(), /POINT|SERVICES/);
});

test("Single services are restored and restarted alone", async () => {
  await restore("--services=glance,heat");
  assert.equal(calls().match(/"glance","heat"\]/g)!.length, 3);
  assert.match(calls(), /^kubectl get statefulsets.*name in \(glance,heat\)/m);
});

const labels = { "app.kubernetes.io/name": "nova" };
const laterJob = {
  urn: "job",
  outputs: { kind: "Job", metadata: { labels }, status: { completionTime: "2027-01-01T00:00:00Z" } },
};

for (const [name, arrange] of Object.entries({
  "a setting was added": () => writeStack({ ...config, region: "other" }),
  "a setting was removed": () => give("history", [update({ ...config, region: "other" })]),
  "the last update failed": () => give("history", [{ ...update(config), result: "failed" }]),
  "a Job ran after the backup": () =>
    give("state", {
      deployment: { ...state.deployment, resources: [...state.deployment.resources, laterJob] },
    }),
  "another cluster took the backup": () => giveLines({ ...point, origin: "elsewhere" }),
  "an earlier version deployed the cloud": () => give("template", ""),
}))
  test(`It takes an update if ${name}`, async () => {
    arrange();
    await restore();
    assert.equal(updates(), 1);
    assert.doesNotMatch(calls(), /rollout/);
  });

test("A pending operation counts only until a later update has succeeded", async () => {
  give("history", [{ ...update(config), endTime: "2026-12-22T09:10:00.000Z" }]);
  for (const [time, expected] of [
    ["2026-12-22T09:10:00.4Z", 0],
    ["2026-12-22T09:20:00Z", 1],
  ] as const) {
    give("state", { deployment: { ...state.deployment, manifest: { time }, pending_operations: [{}] } });
    await restore();
    assert.equal(updates(), expected);
  }
});

test("Nothing is restored if the current data cannot be backed up", async () => {
  give("failed", { status: { conditions: [{ type: "Failed", status: "True" }] } });
  give("fault", `! grep -q '"before"' calls || cp failed status`);
  await assert.rejects(restore(), /the Job failed/);
  assert.match(calls(), /"before"/);
  assert.doesNotMatch(calls(), /"fetch"|rollout/);
});

test("SIGTERM ends the wait for the restarts, and says how to complete the restore", async () => {
  give("rollout", `kill -TERM ${process.pid}; sleep 20 >/dev/null 2>&1; echo "rolled out" >>calls`);
  await assert.rejects(restore(), /did not finish[^]*interrupted[^]*genestack restore 20261222T011500Z/);
  assert.doesNotMatch(calls(), /rolled out/);
});

test("It finishes after its terminal is lost", { timeout: 90_000 }, async () => {
  give("fault", `[ "$1" != create ] || ! grep -q '"before"' calls || sleep 2`);
  await restoreAndHangUp("Restoring the databases");
  assert.match(calls(), /^kubectl rollout status/m);
});

test("It stays on its cluster when the current context changes meanwhile", async () => {
  // The stub fails for any context but the first.
  give("fault", '[ "$2" != view ] || ! grep -q "kubectl create" calls || { echo other; exit; }');
  await restore();
  assert.match(calls(), /^kubectl rollout status/m);
});

test("Nothing is loaded if another restore has begun during the backup", async () => {
  const labels = { "app.kubernetes.io/name": "backup", "app.kubernetes.io/component": "direct-restore" };
  give("pods", { items: [{ metadata: { labels }, status: { phase: "Running" } }] });
  give("fault", `[ "$2" != pods ] || ! grep -q '"before"' calls || exec cat pods`);
  await assert.rejects(restore(), /A restore is running/);
  assert.doesNotMatch(calls(), /"fetch"/);
});

const frozenUser = { outcome: "frozen", kind: "user", count: 1, items: [{ id: "u1", name: "ann\u001b[2J" }] };
const keptPasswords = { outcome: "kept", kind: "password", count: 2, items: [{ id: "u2" }, { id: "u3" }] };
const giveFindings = (...findings) => give("findings", findings.map((one) => JSON.stringify(one)).join("\n"));
const loads = () => calls().match(/"\/programs\/restore-databases\.sh"/g)?.length ?? 0;
const record = () => readFileSync(join(folder, "record"), "utf8");

test("It counts what it would keep and freeze before it asks, and --dry-run lists all of it", async () => {
  giveFindings(frozenUser, keptPasswords);
  await assert.rejects(run("restore", "latest"), /not a terminal/);
  assert.match(calls(), /"fetch"[^]*"\/programs\/review-restore\.sh","--host=database"/);
  const { out } = await run("restore", "latest", "--dry-run");
  assert.match(
    out,
    /Kept as it is now:\n {2}password: 2\n {4}u2\n {4}u3\nFrozen:\n {2}user: 1\n {4}u1 ann\?\[2J\n/,
  );
  assert.equal(loads(), 0);
});

test("--json has the findings, and --as-is reaches the Job", async () => {
  giveFindings(frozenUser);
  assert.deepEqual(JSON.parse((await restore("--json")).out).findings, [frozenUser]);
  assert.doesNotMatch(calls(), /"AS_IS","value":"true"/);
  await restore("--as-is");
  assert.match(calls(), /"AS_IS","value":"true"/);
  await restore("--as-is", "--allow-changes");
  assert.equal(settings()["genestack:restore"].asIs, true);
});

async function interruptRestore() {
  give("rollout", "exit 1");
  await assert.rejects(restore(), /did not finish/);
  give("rollout", "");
  give("calls", "");
}

test("Other commands report an unfinished restore, and the rerun continues it without a backup", async () => {
  await interruptRestore();
  const { at } = JSON.parse(JSON.parse(record()).data.restore).restore;
  assert.match((await run("backup", "list")).err, /is unfinished.*\n.*`genestack restore 20261222T011500Z`/);
  // By now the binary log has a newer backup, of the restored data.
  giveLines({ ...point, name: "20261223T000000Z" }, { ...point, origin: "namespace-1" });
  give("findings", "swapped");
  await restore();
  assert.match(calls(), new RegExp(`restore-databases.sh","[^"]+","[^"]+","20261222T011500Z at ${at}"`));
  assert.doesNotMatch(calls(), /"before"/);
  assert.equal(record(), "");
});

test("The rerun of a restore that had not replaced the data backs it up again", async () => {
  await interruptRestore();
  await restore();
  assert.match(calls(), /"before"/);
});

test("--undo restores the backup before the last restore as it is, and only that restore's services", async () => {
  await assert.rejects(run("restore", "--undo", "--yes"), /no backup was taken before a restore/);
  const why = "before the restore of 20261222T011500Z at 20261222T093000Z (glance, heat)";
  giveLines(point, { ...point, name: "20261222T010000Z", why, origin: "namespace-1" });
  await run("restore", "--undo", "--yes");
  assert.match(calls(), /"fetch","20261222T010000Z","[^"]+","glance","heat"\][^]*"AS_IS","value":"true"/);
});

test("unfreeze lists without an argument, and unfreezes only with consent", async () => {
  giveFindings(frozenUser);
  assert.match((await run("unfreeze")).out, /^Frozen:\n {2}user: 1\n {4}u1/);
  await assert.rejects(run("unfreeze", "team"), /not a terminal/);
  assert.doesNotMatch(calls(), /"unfreeze"/);
  await run("unfreeze", "$(MYSQL_PWD)", "--yes");
  assert.match(calls(), /"unfreeze","\$\$\(MYSQL_PWD\)"\][^]*"flush","cache:11211"/);
  giveFindings();
  await assert.rejects(run("unfreeze", "typo", "--yes"), /nothing that is frozen belongs to typo/);
});
