// @needs empty-cluster
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { prepareFirstServer } from "../../local/first-server";
import { onNode } from "../../local/node/namespaces";
import { clusterNodes } from "../../local/node/node";
import { stackSettings } from "../../local/stack";
import { startBareCluster } from "../support/bare-cluster";
import { eventually, kubectl, make, openstack } from "../support/cloud";

/* Masakari starts the server of a lost compute node on another one, and nobody has to ask it. */

const address = "172.24.4.10";
const [home, lost] = ["genestack-0", "genestack-1"];

before(async () => {
  assert.equal((await make("tools")).code, 0);
  process.env.GENESTACK_OVERLAY = resolve(__dirname, "../fixtures/lost-node");
  const env = process.env as Record<string, string>;
  const settings = await stackSettings({ name: "aio", env });
  await startBareCluster(settings, 2);
  // Of the cloud itself, which has one of everything, that node has nothing but what every node has.
  await kubectl("cordon", lost);
  await kubectl(
    ...["label", "nodes", "--all", "openstack-compute-node=enabled", "openstack-network-node=enabled"],
  );
  const { code, stdout, stderr } = await make("up", "NODES=2");
  assert.equal(code, 0, stdout + stderr);
  await eventually("Masakari knows both nodes", 300, async () => (await hosts()).length === 2);
  await prepareFirstServer(settings, env);
});

/** What Masakari knows of nodes. */
async function hosts(): Promise<{ name: string; on_maintenance: boolean }[]> {
  const segments = await openstack<{ uuid: string }[]>("segment", "list");
  const found = segments.map(({ uuid }) => openstack("segment", "host", "list", uuid));
  return (await Promise.all(found)).flat();
}

test("A node with an instance loses its power: once it is fenced, the instance runs on the other one", async (context) => {
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--security-group", "pings"];
  const where = ["--nic", `net-id=external,v4-fixed-ip=${address}`, "--host", lost];
  process.env.OS_COMPUTE_API_VERSION = "2.74";
  await run("openstack", ["server", "create", ...what, ...where, "--wait", "kept"], { timeout: 300 });
  await run("genestack", ["local", "node", "stop", "1"], { timeout: 300 });
  await eventually("Masakari waits for the fence", 290, async () =>
    (await kubectl("logs", "-n", "openstack", "deployment/masakari-hostmonitor")).includes(
      `${lost} is lost;`,
    ),
  );
  assert.deepEqual(await openstack("notification", "list"), []);
  const start = Date.now();
  await kubectl("taint", "node", lost, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
  await eventually("the server runs elsewhere", 600, async () => {
    const { status, ...found } = await openstack("server", "show", "kept");
    return status === "ACTIVE" && found["OS-EXT-SRV-ATTR:host"] === home;
  });
  context.diagnostic(`runs elsewhere after ${Math.round((Date.now() - start) / 1000)} s`);
  const node = clusterNodes().find(({ name }) => name === home)!;
  await eventually("an answer to a ping", 180, async () => {
    const { code } = await attempt(...onNode(node, "ping", ["-c", "1", "-W", "2", address]));
    return code === 0;
  });
});

test("Masakari has recorded it, and leaves the node alone until somebody has looked at it", async () => {
  const notifications = await openstack<{ status: string; type: string }[]>("notification", "list");
  assert.deepEqual(
    notifications.map(({ type, status }) => [type, status]),
    [["COMPUTE_HOST", "finished"]],
  );
  const away = (await hosts()).filter(({ on_maintenance }) => on_maintenance);
  assert.deepEqual(
    away.map(({ name }) => name),
    [lost],
  );
});
