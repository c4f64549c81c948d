// @timeout 7200
import assert from "node:assert/strict";
import { test } from "node:test";
import { rootSql } from "../../components/live/sql";
import { connect } from "../../lib/kube/client";
import { sleep } from "../../local/node/process";
import { apiAs } from "../support/api";
import { eventually, kubectl, kubectlJson, namespace, pulumi } from "../support/cloud";
import { allPodsAreReady, node, nodeOf, nodes, podsAreReadyOn, powerCut } from "../support/ha/cluster";
import { drill } from "../support/ha/drill";
import { boot } from "../support/ha/instances";
import { noteOutage, nothingIsLost } from "../support/ha/outcome";
import { blockWith, follow } from "../support/manual";
import { assertOvnMembers } from "../support/ovn";
import { queuesHaveReplicas } from "../support/queues";

/* The commands of docs/recover/lost-nodes.md, as they are printed there. */

const step = (text: string) => blockWith("docs/recover/lost-nodes.md", text);

/** Takes a stopped node out of service, and returns the list of its pods. */
async function taint(lost: string): Promise<string> {
  await kubectl("wait", "node", lost, "--for=condition=Ready=Unknown", "--timeout=100s");
  return follow(step("NoExecute").replaceAll("NODE", lost));
}

/** The steps between the taint and the update of the stack. */
async function replace(lost: string, listed: string): Promise<void> {
  const numbered = (commands: string) =>
    commands.replaceAll(
      /(queue-server|database|ovn-[ns]b)-N/g,
      (_, name) => listed.match(new RegExp(`^${name}-\\d`, "m"))![0],
    );
  await eventually("the node's replicas are pending", 120, async () => {
    const pods = numbered("queue-server-N database-N ovn-nb-N ovn-sb-N").split(" ");
    const { items } = await kubectlJson("get", "pods", "-n", namespace, ...pods);
    return items.every(({ spec }) => !spec.nodeName);
  });
  await node("start", lost);
  await follow(numbered(step("forget_cluster_node")));
  await follow(numbered(step("pvc/storage-database")));
  await follow(step("out-of-service-").replace("NODE", lost));
  await follow(numbered(step("pvc/data-ovn")));
}

async function claimIds(): Promise<string[]> {
  const { items } = await kubectlJson("get", "pvc", "-n", namespace);
  return items.map(({ metadata }) => metadata.uid);
}

async function assertOvnHasThreeMembers(): Promise<void> {
  for (const database of ["ovn-nb", "ovn-sb"]) {
    const placement = await Promise.all([0, 1, 2].map((number) => nodeOf(`${database}-${number}`)));
    assert.deepEqual(placement.sort(), nodes, database);
  }
  await assertOvnMembers(3);
}

/** The last step, after which everything is redundant again and matches the stack. */
async function finishReplacement(): Promise<void> {
  await eventually("every queue has three replicas", 120, () => queuesHaveReplicas(3, "queue-server-0"));
  await assertOvnHasThreeMembers();
  await follow(step("--refresh"));
  const { code, stdout } = await pulumi(["preview", "--expect-no-changes"], {}, "base");
  assert.equal(code, 0, stdout);
}

const sqlAt = (replica: number, statement: string) =>
  rootSql(connect(), statement, { timeout: 90 }, `database-${replica}`);

/** Stops all nodes while `outage.writes` has row 1 on every replica, and row 2 only on database-0. */
async function cutPowerWhileReplicasLag(): Promise<void> {
  await sqlAt(
    0,
    "CREATE OR REPLACE DATABASE outage; CREATE TABLE outage.writes (id INT PRIMARY KEY) SELECT 1 AS id",
  );
  for (const replica of [1, 2]) {
    const lock =
      "SET wsrep_sync_wait = 1; SELECT * FROM outage.writes; FLUSH TABLES WITH READ LOCK; DO SLEEP(80)";
    sqlAt(replica, lock).catch(() => undefined); // it ends with the node
    await eventually("the replica has stopped applying writes", 20, async () =>
      (await sqlAt(replica, "SHOW PROCESSLIST")).includes("DO SLEEP"),
    );
  }
  await sqlAt(0, "INSERT INTO outage.writes VALUES (2)");
  for (const name of nodes) await node("stop", name);
}

/** Returns the pod that MariaDB bootstraps from, and the other remaining one. */
async function forceBootstrap(): Promise<[string, string]> {
  const [newest, other] = await eventually("both nodes have logged their position", 300, async () => {
    const positions = [...(await follow(step("initial position"))).matchAll(/^(database-\d) .*:(\d+)$/gm)];
    return (
      positions.length === 2 && positions.sort((a, b) => Number(b[2]) - Number(a[2])).map((one) => one[1])
    );
  });
  await follow(step('"POD"').replace("POD", newest));
  return [newest, other];
}

async function joinSecondReplica([newest, other]: [string, string]): Promise<void> {
  await eventually("the bootstrapped pod is ready", 420, () =>
    kubectl("wait", "-n", namespace, `pod/${newest}`, "--for=condition=Ready", "--timeout=0"),
  );
  await follow(step("openstack database-N").replace("database-N", other));
}

async function forceRabbitmqBoot(pod: string): Promise<void> {
  const { status } = await kubectlJson("get", "pod", pod, "-n", namespace);
  if (!status.containerStatuses[0].state.running) await kubectl("delete", "pod", pod, "-n", namespace);
  await eventually("force_boot succeeds", 120, () =>
    follow(step("force_boot").replaceAll("queue-server-N", pod)),
  );
}

test("A node is replaced with empty volumes under load, and the cloud then survives the loss of another", async () => {
  // The first MariaDB replica is the one that could bootstrap an empty cluster.
  const lost = await nodeOf("database-0");
  const before = await claimIds();

  const act = async () => {
    await node("stop", lost);
    await replace(lost, await taint(lost));
  };
  const replaced = await drill({ title: "node replaced with empty volumes", act });

  nothingIsLost(replaced);
  noteOutage(75, replaced);
  assert.equal((await claimIds()).filter((id) => !before.includes(id)).length, 4);
  await finishReplacement();

  const other = nodes.find((name) => name !== lost)!;
  const next = await drill({ title: "another node stopped after a replacement", ...powerCut(other) });
  nothingIsLost(next);
  noteOutage(75, next);
});

test("After a full outage, two nodes boot an instance, and the third rejoins with the same data", async (context) => {
  const missing = await nodeOf("database-0");
  const remaining = nodes.filter((name) => name !== missing);
  await cutPowerWhileReplicasLag();
  for (const name of remaining) await node("start", name);
  // By the time that somebody reads the manual, the operator is waiting for the missing node.
  await eventually("the operator has begun its recovery", 600, async () => {
    const { status } = await kubectlJson("get", "mariadb", "database", "-n", namespace);
    return status.conditions.some(({ type, status }) => type === "GaleraReady" && status === "False");
  });
  await sleep(30);

  const start = Date.now();
  const replicas = await forceBootstrap();
  const listed = await taint(missing);
  await joinSecondReplica(replicas);
  await forceRabbitmqBoot(/^queue-server-0 /m.test(listed) ? "queue-server-1" : "queue-server-0");

  await eventually("the pods of the remaining nodes are ready", 600, () => podsAreReadyOn(remaining));
  const api = await apiAs();
  await api("compute", `DELETE /servers/${await boot(api, 1, "ACTIVE")}`);
  const { network } = await api("network", "POST /v2.0/networks", { network: {} });
  await api("network", `DELETE /v2.0/networks/${network.id}`);
  context.diagnostic(`an instance booted ${Math.round((Date.now() - start) / 1000)} s after the first step`);

  await replace(missing, listed);
  await eventually("all pods are ready", 900, allPodsAreReady);
  await follow(step(": null"));
  await finishReplacement();
  for (const replica of [0, 1, 2])
    assert.equal((await sqlAt(replica, "SELECT * FROM outage.writes")).trim(), "1");
  await sqlAt(0, "DROP DATABASE outage");
});
