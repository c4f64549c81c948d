import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { eventually, kubectlJson, openstack, up } from "../support/cloud";
import { addServices } from "../support/services";

/* Blazar hands out the one host of `aio` for some minutes. */

const name = "reserved";
let host: string;

before(async () => {
  await addServices(["blazar"]);
  const { items } = await kubectlJson("get", "nodes");
  host = items[0].metadata.name;
});
after(() => up());

/** A minute from now on, as Blazar writes it: it knows no seconds. */
const inMinutes = (minutes: number) =>
  new Date(Date.now() + minutes * 60_000).toISOString().slice(0, 16).replace("T", " ");

const create = (server: string, ...options: string[]) =>
  openstack(
    "server",
    "create",
    "--image",
    "tiny",
    "--flavor",
    "m1.tiny",
    "--nic",
    "net-id=external",
    ...options,
    server,
  );

const statusOf = async (server: string): Promise<string> =>
  (await openstack("server", "show", server)).status;

/** What it makes it says in words, whatever format is asked for. */
const blazar = (...args: string[]) => run("openstack", ["reservation", ...args]);

const lease = () => openstack<{ status: string; reservations: string }>("reservation", "lease", "show", name);

test("A lease begins and ends on time", async () => {
  await blazar("host", "create", host);
  await create("without");
  await eventually("no other server gets the host", 120, async () => (await statusOf("without")) === "ERROR");

  const reservation = 'resource_type=physical:host,min=1,max=1,hypervisor_properties=[">=", "$vcpus", "1"]';
  const times = ["--start-date", inMinutes(1), "--end-date", inMinutes(4)];
  await blazar("lease", "create", "--reservation", reservation, ...times, name);
  await eventually("it begins", 120, async () => (await lease()).status === "ACTIVE");
  const [, reserved] = /"id": "([^"]+)"/.exec((await lease()).reservations)!;
  await create("with", "--hint", `reservation=${reserved}`);
  await eventually("its server runs", 120, async () => (await statusOf("with")) === "ACTIVE");

  await eventually("it ends", 300, async () => (await lease()).status === "TERMINATED");
  const servers = await openstack<{ Name: string }[]>("server", "list");
  assert.ok(!servers.some(({ Name }) => Name === "with"));
  await blazar("lease", "delete", name);
});

test("A lease of one server has a flavor for it", async () => {
  const reservation = "resource_type=virtual:instance,vcpus=1,memory_mb=256,disk_gb=1,amount=1,affinity=None";
  await blazar("lease", "create", "--reservation", reservation, "--end-date", inMinutes(30), name);
  await eventually("it begins", 120, async () => (await lease()).status === "ACTIVE");
  const [, flavor] = /"flavor_id": "([^"]+)"/.exec((await lease()).reservations)!;
  await create("part", "--flavor", flavor!);
  await eventually("its server runs", 120, async () => (await statusOf("part")) === "ACTIVE");
  await blazar("lease", "delete", name);
  await assert.rejects(statusOf("part"));
});

test("The host serves others afterwards", async () => {
  await blazar("host", "delete", host);
  // nova-compute remembers for up to five minutes what Blazar has told Placement of the host.
  await eventually("others get the host", 420, async () => {
    await create("afterwards");
    await eventually("it is decided", 60, async () => (await statusOf("afterwards")) !== "BUILD");
    if ((await statusOf("afterwards")) === "ACTIVE") return true;
    await run("openstack", ["server", "delete", "--wait", "afterwards"]);
    return false;
  });
  await run("openstack", ["server", "delete", "--wait", "without", "afterwards"]);
});
