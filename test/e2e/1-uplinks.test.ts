// @needs cloud
import assert from "node:assert/strict";
import { afterEach, beforeEach, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { inController, vsctl } from "../support/ovn";

/* ovn-uplinks.sh on the node's Open vSwitch, with bridges and interfaces that the cloud does not use. */

const interfaces = ["uplink1", "uplink2", "uplink3"];
const nodeAddress = "192.0.2.7";

const ip = (command: string) => run("ip", command.split(" "));
const ports = async (bridge: string) => (await vsctl("list-ports", bridge)).match(/\S+/g) ?? [];

/** Takes BRIDGE:INTERFACE. */
async function configure(...uplinks: string[]): Promise<void> {
  const networks = uplinks.map((uplink) => `physnet:${uplink}`);
  const script = ["sh", "/programs/ovn-uplinks.sh", "netdev", nodeAddress, ...networks];
  const { code, stderr } = await attempt("kubectl", [...inController, ...script]);
  if (code !== 0) throw new Error(stderr);
}

beforeEach(async () => {
  for (const name of interfaces) {
    await ip(`link add ${name} up type veth peer name ${name}-peer`);
    await ip(`link set ${name}-peer up`);
  }
});

afterEach(async () => {
  for (const bridge of ["br-one", "br-two"]) await vsctl("--if-exists", "del-br", bridge);
  for (const name of interfaces) await ip(`link delete ${name}`);
});

test("A new uplink replaces the old one, and an operator's port stays", async () => {
  await configure("br-one:uplink1");
  await vsctl("add-port", "br-one", "uplink3");
  await configure("br-one:uplink2");
  assert.deepEqual(await ports("br-one"), ["uplink2", "uplink3"]);
  await configure("br-one:");
  assert.deepEqual(await ports("br-one"), ["uplink2", "uplink3"]);
});

test("An uplink follows a renamed bridge, and two bridges can swap theirs", async () => {
  const both = async () => [await ports("br-one"), await ports("br-two")];
  await configure("br-one:uplink1");
  await configure("br-two:uplink1");
  assert.deepEqual(await both(), [[], ["uplink1"]]);
  await configure("br-one:uplink2", "br-two:uplink1");
  await configure("br-one:uplink1", "br-two:uplink2");
  assert.deepEqual(await both(), [["uplink1"], ["uplink2"]]);
  assert.equal((await vsctl("get", "Interface", "uplink1", "link_state")).trim(), "up");
});

test("No uplink changes if a working one would be replaced by one that is missing or down", async () => {
  await configure("br-one:uplink1");
  await ip("link set uplink2-peer down");
  for (const broken of ["uplink2", "typo"])
    await assert.rejects(
      configure("br-two:uplink3", `br-one:${broken}`),
      /missing or down.*working uplink uplink1/,
    );
  assert.deepEqual([await ports("br-one"), await ports("br-two")], [["uplink1"], []]);
  assert.doesNotMatch(await vsctl("list-br"), /probe/);
});

test("A node without the provider network's interface starts, also after a change", async () => {
  await configure("br-one:absent1");
  await configure("br-one:absent2");
  assert.deepEqual(await ports("br-one"), ["absent2"]);
});

test("The interface with the node's address is refused", async () => {
  await ip(`address add ${nodeAddress}/28 dev uplink1`);
  await ip(`address add ${nodeAddress}0/28 dev uplink2`);
  await assert.rejects(configure("br-one:uplink1"), /has the node's address 192\.0\.2\.7,/);
  await configure("br-one:uplink2");
  assert.deepEqual(await ports("br-one"), ["uplink2"]);
});

test("An uplink of an earlier version gets no second one, and is adopted without an interruption", async () => {
  await configure("br-one:");
  await vsctl("add-port", "br-one", "uplink1");
  await assert.rejects(configure("br-one:uplink2"), /already has uplink1/);
  const row = await vsctl("get", "Port", "uplink1", "_uuid");
  await configure("br-one:uplink1");
  assert.equal(await vsctl("get", "Port", "uplink1", "_uuid"), row);
  await configure("br-one:uplink2");
  assert.deepEqual(await ports("br-one"), ["uplink2"]);
});
