// @timeout 7200
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { rootSql } from "../../components/live/sql";
import { connect } from "../../lib/kube/client";
import { type Api, apiAs } from "../support/api";
import { endpoints, eventually, kubectl, mariadb, namespace, pulumi, secret } from "../support/cloud";
import { startApiClients } from "../support/ha/api-clients";
import { allPodsAreReady, databasePods } from "../support/ha/cluster";
import { failures } from "../support/ha/loop";
import { blockWith, follow } from "../support/manual";
import { copyStackFiles } from "../support/stack-copy";

/* The commands of docs/operate/database.md, as they are printed there. */

copyStackFiles();

const step = (text: string) => blockWith("docs/operate/database.md", text);

/** Runs steps in one shell, after the page's functions. */
const withFunctions = (...steps: string[]) => follow(step("as_root()"), ...steps);

let api: Api;
const projects: string[] = [];

before(async () => {
  api = await apiAs();
});

async function write(): Promise<true> {
  const name = `procedure-${Date.now()}`;
  await api("identity", "POST /projects", { project: { name } });
  projects.push(name);
  return true;
}

/** The cloud takes writes, every MariaDB node has them all, and the stack matches the cluster. */
async function assertHealthy(replicas: number): Promise<void> {
  await eventually("all pods are ready", 900, allPodsAreReady);
  await eventually("Keystone takes writes", 120, write);
  const pods = await databasePods();
  assert.equal(pods.length, replicas);
  for (const { metadata } of pods) {
    const query = `${replicas > 1 ? "SET wsrep_sync_wait = 1;" : ""} SELECT name FROM keystone.project`;
    const names = (await rootSql(connect(), query, {}, metadata.name)).split("\n");
    assert.deepEqual(
      projects.filter((name) => !names.includes(name)),
      [],
    );
  }
  const { code, stdout } = await pulumi(["preview", "--expect-no-changes"], {}, "base");
  assert.equal(code, 0, stdout);
}

test("The root password changes without a failed API call, and the operator uses the new one", async (context) => {
  const { password: old } = await secret("database-root");
  const clients = await startApiClients(await endpoints("base"));
  context.after(() => Promise.all(clients.map(({ stop }) => stop())));

  await withFunctions(step("ALTER USER"));

  assert.deepEqual(
    clients.flatMap((client) => failures(client)),
    [],
  );
  assert.match((await mariadb("root", old, "SELECT 1")).stderr, /Access denied/);
  const readers = "SELECT COUNT(*) FROM mysql.db WHERE user = 'placement'";
  await rootSql(connect(), "REVOKE ALL PRIVILEGES, GRANT OPTION FROM placement");
  await kubectl(
    "annotate",
    "-n",
    namespace,
    "--all",
    "--overwrite",
    "grants.k8s.mariadb.com",
    `again=${Date.now()}`,
  );
  await eventually(
    "the operator has restored the grant",
    120,
    async () => Number(await rootSql(connect(), readers)) > 0,
  );
  await assertHealthy(3);
});

test("After mariadb-upgrade, no node has anything left to upgrade", async () => {
  await withFunctions(step("mariadb-upgrade"));
  assert.equal((await withFunctions(step("mariadb-upgrade"))).match(/already upgraded/g)?.length, 3);
});

for (const replicas of [1, 3])
  test(`The data moves to ${replicas === 1 ? "a single node" : "a Galera cluster"}`, async () => {
    await write();
    assert.match(await withFunctions(step("mariadb-dump")), /Dump completed/);
    await withFunctions(
      step("Retain"),
      step("REPLICAS").replace("REPLICAS", `${replicas}`),
      step("<cloud.sql"),
    );
    await assertHealthy(replicas);
  });
