// @needs empty-cluster
// @timeout 5400
import assert from "node:assert/strict";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { prepareFirstServer } from "../../local/first-server";
import { onNode } from "../../local/node/namespaces";
import { clusterNodes } from "../../local/node/node";
import { stackSettings } from "../../local/stack";
import { eventually, kubectl, labelComputeNodes, make, openstack, pulumi } from "../support/cloud";
import { blockWith, follow } from "../support/manual";
import { genestack, takeBackup } from "../support/operator";

/*
 * Servers move between two nodes, in place of the cluster that was there. Each node reaches the servers that it runs by a bridge of
 * its own; between nodes of one machine there is no network of servers.
 */

const address = "172.24.4.10";
let folder: string;

before(async () => {
  assert.equal((await make("destroy")).code, 0);
  process.env.GENESTACK_OVERLAY = resolve(__dirname, "../fixtures/moving");
  const { code, stdout, stderr } = await make("up", "NODES=2");
  assert.equal(code, 0, stdout + stderr);
  await labelComputeNodes();
  for (const { name } of clusterNodes()) await eventually(`Nova knows ${name}`, 300, () => isUp(name));
  process.env.OS_COMPUTE_API_VERSION = "2.30";
  const env = process.env as Record<string, string>;
  await prepareFirstServer(await stackSettings({ name: "aio", env }), env);
  folder = mkdtempSync(join(tmpdir(), "genestack-moving-"));
  await run("openstack", ["keypair", "create", "--private-key", join(folder, "key"), "moving"]);
  chmodSync(join(folder, "key"), 0o600);
});

after(() => {
  if (folder) rmSync(folder, { recursive: true });
});

const client = (...args: string[]) => run("openstack", args, { timeout: 600 });

/** Whether Nova has servers for a node. */
async function isUp(node: string): Promise<boolean> {
  const found = await openstack<Record<string, string>[]>("hypervisor", "list");
  return found.some((one) => one["Hypervisor Hostname"] === node && one.State === "up");
}

/** Starts a server at the address; its user data and name come on a disk, which moves as well. */
const boot = (name: string) =>
  client(
    ...["server", "create", "--image", "tiny", "--flavor", "m1.tiny", "--key-name", "moving"],
    ...["--security-group", "pings", "--nic", `net-id=external,v4-fixed-ip=${address}`],
    ...["--use-config-drive", "--wait", name],
  );

/** The node that runs a server, as Nova says it. */
async function hostOf(server: string): Promise<string> {
  const { status, ...found } = await openstack("server", "show", server);
  assert.equal(status, "ACTIVE", JSON.stringify(found.fault));
  return found["OS-EXT-SRV-ATTR:host"];
}

/** What a command says on the server, asked from the node that runs it. */
async function on(server: string, command: string): Promise<string> {
  const host = await hostOf(server);
  const node = clusterNodes().find(({ name }) => name === host)!;
  const options = ["StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null", "ConnectTimeout=10"];
  const ssh = ["-q", "-i", join(folder, "key"), ...options.flatMap((option) => ["-o", option])];
  return eventually(`${server}: ${command}`, 180, async () => {
    const login = await attempt(...onNode(node, "ssh", [...ssh, `root@${address}`, command]), {
      timeout: 30,
    });
    if (login.code === 255) throw new Error(login.stderr);
    return `${login.stdout} `;
  });
}

test("A server that runs moves with its memory and its disk", async (context) => {
  await boot("moved");
  const from = await hostOf("moved");
  await on("moved", "echo in memory >/run/kept; echo on disk >/root/kept; sync");
  const before = await on("moved", "cat /proc/sys/kernel/random/boot_id");
  const start = Date.now();
  await client("server", "migrate", "--live-migration", "--wait", "moved");
  context.diagnostic(`moved after ${((Date.now() - start) / 1000).toFixed(1)} s`);
  assert.notEqual(await hostOf("moved"), from);
  assert.equal(await on("moved", "cat /proc/sys/kernel/random/boot_id"), before);
  assert.match(await on("moved", "cat /run/kept /root/kept"), /^in memory\non disk/);
});

test("The preview refuses another datapath or disk backend on the instance's node", async () => {
  const libvirt = { images_type: "lvm", images_volume_group: "fast" };
  const { code, stdout } = await pulumi(["preview"], {
    "genestack:neutron": { datapath: "system" },
    "genestack:nova": { config: { "nova.conf": { libvirt } } },
  });
  assert.notEqual(code, 0);
  const where = "on nodes with instances \\(1\\): genestack-\\d$";
  assert.match(stdout, new RegExp(`datapath from userspace to system ${where}`, "m"));
  assert.match(stdout, new RegExp(`disk backend from files to the volume group fast ${where}`, "m"));
});

test("A server gets another size on another node, with its disk", async () => {
  const from = await hostOf("moved");
  await client("server", "resize", "--flavor", "m1.small", "--wait", "moved");
  await client("server", "resize", "confirm", "moved");
  await eventually("the new size is confirmed", 120, async () => (await hostOf("moved")) !== from);
  assert.match(await on("moved", "cat /root/kept"), /^on disk/);
});

test("A server of a node that is lost is started on another one, and the node gives its own up when it is back", async () => {
  const from = await hostOf("moved");
  // Without its nova-compute the node is lost for Nova. What the cloud itself has on it stays.
  await kubectl("label", "node", from, "openstack-compute-node-");
  await eventually("Nova misses the node", 180, async () => !(await isUp(from)));
  await client("server", "evacuate", "--wait", "moved");
  assert.notEqual(await hostOf("moved"), from);
  await on("moved", "true");
  assert.equal(await running(), 2);
  await kubectl("label", "node", from, "openstack-compute-node=enabled");
  await eventually(
    "the node has given it up",
    180,
    async () => (await isUp(from)) && (await running()) === 1,
  );
});

/** Servers that run on all nodes, whoever they belong to. */
const running = async () =>
  (await run("ps", ["-eo", "comm="])).split("\n").filter((name) => name.startsWith("qemu-system")).length;

/** Taken while the other node is no compute node. */
let withOneNode: string;

test("A compute node is removed, and leaves no rows behind", async () => {
  const node = await hostOf("moved");
  await run("genestack", ["node", "remove", node, "--yes"], { timeout: 900 });
  assert.notEqual(await hostOf("moved"), node);
  const rows = await Promise.all([
    client("compute", "service", "list", "-f", "value", "-c", "Host"),
    client("hypervisor", "list", "-f", "value", "-c", "Hypervisor Hostname"),
    client("resource", "provider", "list", "-f", "value", "-c", "name"),
    client("network", "agent", "list", "-f", "value", "-c", "Host"),
  ]);
  for (const names of rows) assert.doesNotMatch(names, new RegExp(node));
  withOneNode = await takeBackup();

  await kubectl("label", "node", node, "openstack-compute-node=enabled", "openstack-network-node=enabled");
  await eventually("its nova-compute is up", 180, async () =>
    (await openstack<{ Host: string }[]>("compute", "service", "list")).some(({ Host }) => Host === node),
  );
  const [discover] = blockWith("docs/operate/node-maintenance.md", "--by-service").split("\n");
  await follow(discover);
  assert.ok(await isUp(node));
});

const restore = (backup: string) => genestack("restore", backup, "--stack", "aio", "--yes");
const show = () => openstack("--os-compute-api-version=2.73", "server", "show", "moved");
const qemuPids = async () => (await run("pgrep", ["^qemu-system"])).trim().split("\n");

/** Taken while the node from which the instance was evacuated is down. */
let duringOutage: string;

test("After a restore, a lost node that returns does not start an instance that was evacuated since", async () => {
  const from = await hostOf("moved");
  await kubectl("label", "node", from, "openstack-compute-node-");
  await eventually("Nova misses the node", 180, async () => !(await isUp(from)));
  const [pid, ...others] = await qemuPids();
  assert.deepEqual(others, []);
  // As a power cut does. The domain stays defined.
  process.kill(Number(pid), "SIGKILL");
  await client("server", "evacuate", "--wait", "moved");
  const [to, pids] = [await hostOf("moved"), await qemuPids()];
  duringOutage = await takeBackup();

  await restore(withOneNode);
  await eventually("the node that was added since is up", 300, () => isUp(to));
  await kubectl("label", "node", from, "openstack-compute-node=enabled");

  await eventually("the node refuses to resume it", 300, async () => (await show()).status === "ERROR");
  assert.deepEqual(await qemuPids(), pids);
  assert.equal((await show()).locked_reason, `Moved since the restored backup to ${to}`);
});

test("After a restore, a node does not destroy an instance that has returned from its evacuation", async () => {
  await restore(duringOutage);
  assert.equal((await show()).locked, false);
  for (const { name } of clusterNodes()) await eventually(`${name} is up`, 180, () => isUp(name));
  const evacuatedTo = await hostOf("moved");
  await client("server", "migrate", "--live-migration", "--wait", "moved");
  const home = await hostOf("moved");
  assert.notEqual(home, evacuatedTo);
  await eventually("only the new copy runs", 60, async () => (await running()) === 1);
  const pids = await qemuPids();

  await restore(duringOutage);

  await eventually("its old node refuses to resume it", 300, async () => (await show()).status === "ERROR");
  await kubectl("rollout", "status", "daemonset/nova-compute", "-n", "openstack", "--timeout=5m");
  assert.deepEqual(await qemuPids(), pids);
  assert.equal((await show()).locked_reason, `Moved since the restored backup to ${home}`);
});
