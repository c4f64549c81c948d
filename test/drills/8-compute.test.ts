// @needs empty-cluster
// @timeout 10800
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { gatewayPorts } from "../../cli/nodes/gateways";
import { agentPods, waitUntilReady } from "../../cli/nodes/kubernetes";
import { attempt, run } from "../../lib/run";
import { runInCeph } from "../../local/ceph/daemons";
import { clusterNodes } from "../../local/node/node";
import type { Api } from "../support/api";
import { startBaseWithCeph } from "../support/base-with-ceph";
import { assertVerified, clonesOf } from "../support/ceph";
import { eventually, kubectl, namespace } from "../support/cloud";
import {
  attach,
  backUpAndRestore,
  boot,
  checksum,
  createVolume,
  deleteInstance,
  fill,
  imageNamed,
  type Instance,
  ssh,
  startPing,
  untilActive,
  untilStatus,
} from "../support/instances";
import { lowIdleLoad, slowProbes } from "../support/low-idle-load";
import { blockWith, follow } from "../support/manual";
import { inProject, takeBackup } from "../support/operator";

/* `base` on three nodes with Ceph: a node is drained, instances move with their volumes, and a node is lost and removed. */

let api: Api;
/** The node with the router's gateway, and at the end the lost one. */
let node: string;
let router: string;
let running: Instance[];
let stopped: Instance;

const genestack = (...args: string[]) => attempt("genestack", ["node", ...args], { timeout: 1500 });
const act = ({ id }: Instance, action: object) => api("compute", `POST /servers/${id}/action`, action);
const until = ({ id }: Instance, status: string) => untilStatus(api, "compute", `/servers/${id}`, status);
const service = async () => (await api("compute", `GET /os-services?host=${node}`)).services[0];
const agents = async (): Promise<any[]> => (await api("network", `GET /v2.0/agents?host=${node}`)).agents;
const isGateway = async () => (await agents()).some(({ agent_type }) => /Gateway/.test(agent_type));
const bootIds = () =>
  Promise.all(running.map((instance) => ssh(instance, "cat /proc/sys/kernel/random/boot_id")));

/** Waits for the guest, because emulated ones that boot together starve each other. */
async function bootOnNode(name: string): Promise<Instance> {
  const instance = await boot(api, { name, host: node, imageRef: (await imageNamed(api, "guest")).id });
  await ssh(instance, "true");
  return instance;
}

async function succeed(verb: string): Promise<void> {
  const { code, stdout, stderr } = await genestack(verb, node, "--yes", "--json");
  console.log(stderr);
  assert.equal(code, 0);
  assert.equal(JSON.parse(stdout).applied, true);
}

/** OVN elects a gateway over its tunnels, and the userspace datapath ends a tunnel only at an address of a bridge. */
async function connectTunnels(): Promise<void> {
  for (const [index, { name }] of clusterNodes().entries()) {
    const address = `172.24.5.${index + 1}`;
    const script = `ip address replace ${address}/24 dev br-ex; ip link set br-ex up
      ovs-vsctl --db=unix:/run/openvswitch/db.sock set Open_vSwitch . external-ids:ovn-encap-ip=${address}`;
    await kubectl(
      "exec",
      "-n",
      namespace,
      (await agentPods(name))["ovn-vswitchd"]!.metadata.name,
      "--",
      "sh",
      "-ec",
      script,
    );
  }
}

before(async () => {
  api = await startBaseWithCeph({
    ...lowIdleLoad,
    "genestack:cinder": { patches: slowProbes },
  });
  await connectTunnels();
  const { networks } = await api("network", "GET /v2.0/networks?name=external");
  const created = await api("network", "POST /v2.0/routers", {
    router: { external_gateway_info: { network_id: networks[0].id } },
  });
  router = created.router.external_gateway_info.external_fixed_ips[0].ip_address;
  await eventually("the router has a gateway node", 120, async () => {
    for (const { name } of clusterNodes()) if ((await gatewayPorts(name)).length > 0) node = name;
    return node;
  });
  stopped = await bootOnNode('stopped "one"');
  running = [await bootOnNode("first"), await bootOnNode("second")];
});

test("An instance that cannot move is listed, and nothing is changed", async () => {
  await act(stopped, { "os-resetState": { state: "error" } });
  const { code, stderr } = await genestack("drain", node, "--yes");
  await act(stopped, { "os-resetState": { state: "active" } });
  await act(stopped, { "os-stop": null });
  assert.equal(code, 1);
  assert.match(stderr, new RegExp(`nothing was changed:\\n  instance ${stopped.id} .*ERROR.*\\n  fix:`));
  assert.equal((await service()).status, "enabled");
  await until(stopped, "SHUTOFF");
});

test("A node with two running instances is drained under a ping, by a command that is killed and run again", async (context) => {
  await kubectl(
    "rollout",
    "restart",
    "-n",
    namespace,
    "daemonset",
    "nova-libvirt",
    "ovn-ovsdb",
    "ovn-vswitchd",
  );
  const [pods, booted] = [await agentPods(node), await bootIds()];
  const pings = [router, ...running.map(({ address }) => address)].map((address) =>
    startPing(context, address),
  );

  const first = spawn("genestack", ["node", "drain", node, "--yes"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  for await (const line of createInterface(first.stdout))
    if (line.startsWith("  live-migrate")) first.kill("SIGKILL");
  assert.ok(first.killed);
  await succeed("drain");

  for (const lost of await Promise.all(pings.map((stop) => stop()))) assert.ok(lost <= 25);
  assert.deepEqual(await bootIds(), booted);
  assert.deepEqual((await api("compute", `GET /servers?host=${node}`)).servers, []);
  await until(stopped, "SHUTOFF");
  assert.equal((await service()).status, "disabled");
  const replaced = Object.entries(await agentPods(node)).filter(
    ([name, pod]) => pod.metadata.name !== pods[name]!.metadata.name,
  );
  assert.deepEqual(
    replaced.map(([name]) => name),
    ["nova-libvirt", "ovn-ovsdb", "ovn-vswitchd"],
  );
});

test("It stays drained when ovn-controller restarts, and comes back with undrain", async () => {
  await kubectl("delete", "pod", "-n", namespace, (await agentPods(node))["ovn-controller"]!.metadata.name);
  await waitUntilReady(node, ["ovn-controller"]);
  assert.equal(await isGateway(), false);
  await succeed("undrain");
  await eventually("it is a gateway", 60, isGateway);
  await act(running[0]!, { "os-migrateLive": { host: node, block_migration: "auto" } });
  assert.equal((await untilActive(api, running[0]!.id)).host, node);
  assert.equal(await ssh(running[0]!, "echo reachable"), "reachable");
});

test("A restore does not start a second copy of an instance that has moved since the backup", async () => {
  const [moved] = running;
  const copies = async () => {
    const listings = await Promise.all(
      clusterNodes().map(async ({ name }) => {
        const pod = (await agentPods(name))["nova-libvirt"]!.metadata.name;
        return kubectl("exec", "-n", namespace, pod, "-c", "libvirt", "--", "virsh", "list", "--uuid");
      }),
    );
    return listings.filter((listing) => listing.includes(moved.id)).length;
  };
  const backup = await takeBackup();
  await act(moved, { "os-migrateLive": { host: null, block_migration: "auto" } });
  const { host } = await untilActive(api, moved.id);
  await ssh(moved, "echo kept >/written && sync");

  const output = await run("genestack", ["restore", backup, "--stack=base", "--yes"], inProject);

  assert.match(
    output,
    new RegExp(`instance ${moved.id} .* on node ${host}\\), kept: Nova has it on ${node};`),
  );
  const record = async () => (await api("compute", `GET /servers/${moved.id}`)).server;
  await eventually("its old node has given up", 120, async () => (await record()).status === "ERROR");
  assert.deepEqual([await copies(), (await record()).locked], [1, true]);

  const steps = ["virsh", "unlock"].map((text) => blockWith("docs/recover/orphans.md", text));
  await follow(...steps.map((step) => step.replace("=NODE", `=${host}`).replaceAll("INSTANCE", moved.id)));

  await eventually("the reboot has ended", 300, async () => !(await record())["OS-EXT-STS:task_state"]);
  assert.equal((await untilActive(api, moved.id)).host, node);
  assert.deepEqual([await copies(), await ssh(moved, "cat /written")], [1, "kept"]);
});

test("A migration that fails stops the drain with its reason, before the gateways move", async () => {
  for (const instance of [stopped, ...running]) await deleteInstance(api, instance);
  const { aggregate } = await api("compute", "POST /os-aggregates", {
    aggregate: { name: "alone", availability_zone: "alone" },
  });
  await api("compute", `POST /os-aggregates/${aggregate.id}/action`, { add_host: { host: node } });
  const pinned = await boot(api, {
    availability_zone: "alone",
    imageRef: (await imageNamed(api, "guest")).id,
  });
  const { code, stderr } = await genestack("drain", node, "--yes");
  await deleteInstance(api, pinned);
  await api("compute", `POST /os-aggregates/${aggregate.id}/action`, { remove_host: { host: node } });
  assert.equal(code, 1);
  assert.match(stderr, new RegExp(`instance ${pinned.id} .*live-migrate failed .*No valid host`));
  assert.equal(await isGateway(), true);
  await succeed("undrain");
});

let instance: Instance;
let volume: string;
let written: string;

test("genestack verify passes", async (context) => context.diagnostic((await assertVerified()).text));

test("An instance with an attached volume is live-migrated under a ping", async (context) => {
  const { id: image } = await imageNamed(api, "guest");
  instance = await boot(api, { imageRef: image });
  assert.ok((await clonesOf(image)).includes(`vms/${instance.id}_disk`));
  const bootId = await ssh(instance, "echo kept >/root/file; sync; cat /proc/sys/kernel/random/boot_id");
  volume = await createVolume(api);
  await attach(api, instance, volume);
  written = await fill(instance, "/dev/vdb");

  const source = instance.host;
  const stopPing = startPing(context, instance.address);
  await act(instance, { "os-migrateLive": { host: null, block_migration: "auto" } });
  instance = await untilActive(api, instance.id);
  await sleep(10_000);
  const lost = await stopPing();

  assert.notEqual(instance.host, source);
  assert.ok(lost <= 25);
  assert.equal(await ssh(instance, "cat /proc/sys/kernel/random/boot_id"), bootId);
  assert.equal(await checksum(instance, "/dev/vdb"), written);
});

test("Nova snapshots it inside Ceph, and Cinder backs up a volume", async () => {
  const osd = ["volumes", "vms", "images"].map((pool) => `profile rbd pool=${pool}`).join();
  await runInCeph("ceph", "auth", "caps", "client.cinder", "mon", "profile rbd", "osd", osd);
  const { image_id } = await act(instance, { createImage: { name: "snapshot" } });
  await untilStatus(api, "image", `/v2/images/${image_id}`, "active");
  await untilActive(api, instance.id);
  const restored = await backUpAndRestore(api, volume);
  const command = `rbd export volumes/volume-${restored} - | head -c 4194304 | sha256sum`;
  assert.equal((await runInCeph("sh", "-c", command)).trim(), written);
});

test("An instance is evacuated from a stopped node, with its root disk and its volume", async (context) => {
  node = instance.host;
  const start = Date.now();
  await run("genestack", ["local", "node", "stop", node.at(-1)!], { timeout: 300 });
  // The node also ran a third of the control plane, and perhaps the only cinder-volume. See docs/configure/ceph.md.
  await run("kubectl", ["taint", "node", node, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"]);
  await eventually("only its nova-compute is down, and cinder-volume is up", 900, async () => {
    const { services: computes } = await api("compute", "GET /os-services?binary=nova-compute");
    const { services: volumes } = await api("block-storage", "GET /os-services?binary=cinder-volume");
    return (
      computes.every(({ host, state }: any) => (state === "down") === (host === node)) &&
      Date.parse(`${volumes[0].updated_at}Z`) > start + 60_000
    );
  });
  await eventually("the instance runs on another node", 900, async () => {
    const { server } = await api("compute", `GET /servers/${instance.id}`);
    if (server["OS-EXT-STS:task_state"]) return false;
    if (server["OS-EXT-SRV-ATTR:host"] !== node) return true;
    context.diagnostic(`evacuation requested in the status ${server.status}`);
    await act(instance, { evacuate: {} });
  });
  instance = await untilActive(api, instance.id);
  assert.equal(await ssh(instance, "cat /root/file"), "kept");
  assert.equal(await checksum(instance, "/dev/vdb"), written);
  // The stopped node held the exclusive locks.
  assert.notEqual(await fill(instance, "/dev/vdb"), written);
  context.diagnostic(`usable ${Math.round((Date.now() - start) / 1000)} s after the node stopped`);
});

test("A node that no label selects is removed only after its Node is deleted", async () => {
  assert.match(
    (await genestack("remove", instance.host, "--yes")).stderr,
    /nothing was changed:\n {2}no label of its own/,
  );
  await kubectl("delete", "node", node);
  await succeed("remove");
  assert.equal(await service(), undefined);
  await eventually("its agents are deleted", 60, async () => (await agents()).length === 0);
});
