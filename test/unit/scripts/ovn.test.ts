import assert from "node:assert/strict";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

/*
 * The shell programs of OVN, with commands that write down what they were called with, in place of those of OVN and Open
 * vSwitch. Paths of the pod lie in a folder of the test's own.
 */

const folders: string[] = [];
after(() => folders.forEach((folder) => rmSync(folder, { recursive: true })));

/** `commands`: name -> shell text, in which `$calls` is the file that all calls stand in. */
async function run(program: string, args: string[], commands: Record<string, string>, env = {}) {
  const root = mkdtempSync(join(tmpdir(), "genestack-ovn-"));
  folders.push(root);
  for (const folder of ["bin", "var/lib/ovn", "run/ovn", "etc", "dev"])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(
    join(root, "etc/resolv.conf"),
    "search openstack.svc.cluster.test svc.cluster.test cluster.test svc.corp.example\n",
  );
  writeFileSync(join(root, "calls"), "");
  for (const [name, text] of Object.entries(commands)) {
    const file = join(root, "bin", name);
    writeFileSync(file, `#!/bin/sh\ncalls=${root}/calls\necho "${name} $*" >>$calls\n${text}\n`);
    chmodSync(file, 0o755);
  }
  const text = readFileSync(join(programs, program), "utf8").replaceAll(
    /\/(var\/lib\/ovn|run\/ovn|etc\/resolv|dev\/termination-log|dev\/net)/g,
    `${root}/$1`,
  );
  writeFileSync(join(root, program), text);
  for (const called of ["ovn-uplinks.sh", "ovn-former-networks.sh"])
    cpSync(join(programs, called), join(root, called));
  return {
    root,
    run: async (given: string[] = args) => {
      const result = await attempt("sh", [join(root, program), ...given], {
        env: { PATH: `${join(root, "bin")}:${process.env.PATH}`, ...env },
        timeout: 30,
      });
      const calls = readFileSync(join(root, "calls"), "utf8").trim().split("\n");
      return { ...result, calls: calls.map((call) => call.replaceAll(`${root}/`, "/")) };
    },
  };
}

const getent = 'case $2 in ovn-*) echo "10.96.0.1${2#ovn-?b-}"; echo other;; v6) echo "fd00::1 x";; esac';
const show = { getent, show: "echo $OVN_NB_DB $OS_OVN__OVN_SB_CONNECTION" };

test("servers are named by their addresses, those of IPv6 in brackets", async () => {
  const env = {
    OVN_NB_DB: "ssl:ovn-nb-0:6641,ssl:ovn-nb-1:6641",
    OS_OVN__OVN_SB_CONNECTION: "ssl:v6:6642",
  };
  const { stdout } = await (await run("ovn-addresses.sh", ["show"], show, env)).run();
  assert.equal(stdout.trim(), "ssl:10.96.0.10:6641,ssl:10.96.0.11:6641 ssl:[fd00::1]:6642");
});

test("a program does not start without the address of a server", async () => {
  const env = { OVN_NB_DB: "ssl:ovn-nb-0:6641,ssl:nowhere:6641" };
  const { code, stderr, calls } = await (await run("ovn-addresses.sh", ["show"], show, env)).run();
  assert.notEqual(code, 0);
  assert.match(stderr, /cannot resolve nowhere/);
  assert.ok(!calls.some((call) => call.startsWith("show")));
});

/** What ovsdb-tool does, as far as it shows: `what` is in the file that it makes. */
const tool = [
  // It does not overwrite a file.
  "set -o noclobber",
  "case $1 in",
  "  --election-timer=*) shift ;;",
  "esac",
  "case $1 in",
  '  create) echo standalone >"$2" ;;',
  '  create-cluster | join-cluster) echo clustered >"$2" ;;',
  '  cluster-to-standalone) echo standalone >"$2" ;;',
  '  db-is-clustered) grep -q clustered "$2" ;;',
  '  db-is-standalone) grep -q standalone "$2" ;;',
  "esac",
].join("\n");

/** A server of three, whose others answer as `client` says. */
async function server(number: number, client: string) {
  return run(
    "ovn-database.sh",
    ["OVN_Northbound", "ovn-nb.ovsschema", "6641", "6643", "ovn-nb.openstack.svc", "3"],
    {
      hostname: `echo ovn-nb-${number}`,
      "ovsdb-tool": tool,
      "ovsdb-client": client,
      "ovsdb-server": "",
      "ovs-appctl": 'echo "Status: cluster member"',
    },
  );
}

const refused = 'echo "failed to connect (Connection refused)" >&2; exit 1';
const joining = 'echo "database not available" >&2; exit 1';
const made = (calls: string[]) =>
  calls.filter((call) => /^ovsdb-tool (create|join|--election|cluster-to)/.test(call));
const name = (number: number) =>
  `ssl:ovn-nb-${number}.ovn-nb.openstack.svc.cluster.test:664${number < 9 ? 3 : 1}`;
const file = "/var/lib/ovn/OVN_Northbound.db";

test("the first server makes a cluster where there is none: the others wait for it", async () => {
  const { calls } = await (await server(0, joining)).run();
  assert.deepEqual(made(calls), [
    `ovsdb-tool --election-timer=5000 create-cluster ${file}.new /usr/share/ovn/ovn-nb.ovsschema ${name(0)}`,
  ]);
  assert.match(calls.at(-1)!, /^ovsdb-server /);
});

for (const [when, client] of [
  ["at once", "echo 7.1.0"],
  ["after both refused a connection", `if [ $(grep -c ^ovsdb-client $calls) -le 2 ]; then ${refused}; fi`],
] as const)
  test(`a first server that has lost its data joins the cluster of the others: ${when}`, async () => {
    const { calls } = await (await server(0, client)).run();
    assert.deepEqual(made(calls), [
      `ovsdb-tool join-cluster ${file}.new OVN_Northbound ${name(0)} ${name(1)} ${name(2)}`,
    ]);
  });

test("a first server waits while it cannot know whether there is a cluster", async () => {
  const once = `if [ -e $calls.asked ]; then ${joining}; fi; touch $calls.asked; echo "no route" >&2; exit 1`;
  const { calls, stderr } = await (await server(0, once)).run();
  assert.match(stderr, /waiting for an answer/);
  assert.equal(made(calls).length, 1);
});

test("the other servers join, and start again with what they have", async () => {
  const { run } = await server(2, refused);
  assert.deepEqual(made((await run()).calls), [
    `ovsdb-tool join-cluster ${file}.new OVN_Northbound ${name(2)} ${name(0)} ${name(1)}`,
  ]);
  assert.equal(made((await run()).calls).length, 1);
});

test("one server becomes several and several one, with what it has", async () => {
  const { root, run } = await server(0, joining);
  const args = ["OVN_Northbound", "ovn-nb.ovsschema", "6641", "6643", "ovn-nb.openstack.svc"];
  const last = async (servers: string) => made((await run([...args, servers])).calls).at(-1);
  assert.equal(await last("1"), `ovsdb-tool create ${file}.new /usr/share/ovn/ovn-nb.ovsschema`);
  assert.equal(
    await last("3"),
    `ovsdb-tool --election-timer=5000 create-cluster ${file}.new ${file} ${name(0)}`,
  );
  assert.equal(await last("1"), `ovsdb-tool cluster-to-standalone ${file}.new ${file}`);
  assert.match(readFileSync(join(root, file), "utf8"), /standalone/);
});

for (const [from, to, conversion] of [
  ["1", "3", `--election-timer=5000 create-cluster ${file}.new ${file} ${name(0)}`],
  ["3", "1", `cluster-to-standalone ${file}.new ${file}`],
] as const)
  test(`a conversion from ${from} to ${to} replicas that was killed starts again from the same data`, async () => {
    const { root, run } = await server(0, joining);
    const args = ["OVN_Northbound", "ovn-nb.ovsschema", "6641", "6643", "ovn-nb.openstack.svc"];
    await run([...args, from]);
    const data = readFileSync(join(root, file), "utf8");
    const stub = join(root, "bin/ovsdb-tool");
    const working = readFileSync(stub, "utf8");
    writeFileSync(
      stub,
      working.replaceAll('>"$2"', () => '>"$2"; kill -KILL $PPID'),
    );
    assert.notEqual((await run([...args, to])).code, 0);
    assert.equal(readFileSync(join(root, file), "utf8"), data);

    writeFileSync(stub, working);
    const { code, calls } = await run([...args, to]);
    assert.equal(code, 0);
    assert.deepEqual(made(calls).slice(1), Array(2).fill(`ovsdb-tool ${conversion}`));
  });

test("a new server counts as ready while the only one there was has not made the cluster", async () => {
  const client = [
    `case "$*" in *" query ssl:ovn-nb-0."*) ;; *) ${refused} ;; esac`,
    // The first connection of a new pod may fail.
    `if [ ! -e $calls.refused ]; then touch $calls.refused; ${refused}; fi`,
    "if [ -e $calls.asked ]; then echo clustered; touch $calls.done; exit; fi",
    "touch $calls.asked",
    `echo '[{"rows":[{"model":"standalone"}]}]'`,
  ].join("\n");
  const { root, run } = await server(1, client);
  writeFileSync(
    join(root, "bin/ovsdb-server"),
    `#!/bin/sh\nuntil [ -e ${root}/calls.done ]; do /bin/sleep 0.1; done\n`,
  );
  // What the file says is seen when the server sleeps, and when it is through.
  writeFileSync(join(root, "bin/sleep"), `#!/bin/sh\nls ${root}/run/ovn >>${root}/seen\n`, { mode: 0o755 });
  await run();
  assert.match(readFileSync(join(root, "seen"), "utf8"), /^follows$/m);
  assert.equal(existsSync(join(root, "run/ovn/follows")), false);
});

test("a node that cannot carry the datapath is refused where Kubernetes shows it", async () => {
  const without = { "ovs-dpctl": "exit 1", uname: "echo 6.1" };
  for (const [datapath, reason] of [
    ["system", /6\.1.*no module openvswitch.*modprobe openvswitch.*datapath: userspace/],
    ["userspace", /no .*\/dev\/net\/tun.*modprobe tun/],
  ] as const) {
    const { root, run: start } = await run("openvswitch-datapath.sh", [datapath], without);
    assert.equal((await start()).code, 1);
    assert.match(readFileSync(join(root, "dev/termination-log"), "utf8"), reason);
  }
  const { root, run: start } = await run("openvswitch-datapath.sh", ["system"], { "ovs-dpctl": "" });
  assert.equal((await start()).code, 0);
  assert.equal(existsSync(join(root, "dev/termination-log")), false);
});

test("in user space a port of Open vSwitch is opened again when its server has a new interface", async () => {
  const seen = `cat <<'LINKS'
12: tap5f0c8e1a-2b: <BROADCAST,MULTICAST> mtu 1500 state DOWN
Deleted 9: tap5f0c8e1a-2b: <BROADCAST,MULTICAST> mtu 1500 state DOWN
13: tap77aa01bc-d0@if2: <BROADCAST,MULTICAST,UP> mtu 1500 state UP
14: eth0: <BROADCAST,MULTICAST,UP> mtu 1500 state UP
LINKS`;
  // Open vSwitch runs for as long as the other one has something to say.
  const commands = {
    ip: seen,
    "ovs-vsctl": "touch $calls.done",
    switch: "until [ -e $calls.done ]; do :; done",
  };
  const called = async (datapath: string, command: string) =>
    (await (await run("openvswitch.sh", [datapath, "--", command], commands)).run()).calls;
  const calls = (await called("userspace", "switch")).filter((call) => call.startsWith("ovs-vsctl"));
  assert.equal(calls.length, 1);
  assert.match(calls[0]!, /--if-exists set Interface tap5f0c8e1a-2b ofport_request=10012$/);
  assert.deepEqual(await called("system", "true"), [""]);
});

const northdOf = (version: string) => `echo '"${version}-20.41.0-78.8"'`;

test("a node takes its name, address and bridges, and forgets what it is no longer", async () => {
  const env = { NODE_NAME: "node-1", NODE_IP: "192.0.2.1", OVN_SB_DB: "ssl:10.96.0.20:6642" };
  const flows = 'echo "NXST_AGGREGATE reply (xid=0x4): packet_count=0 byte_count=0 flow_count=$FLOWS"';
  const commands = {
    "ovs-vsctl": "",
    "ovs-appctl": "",
    "ovs-ofctl": flows,
    "ovn-controller": "echo ovn-controller 25.03.0",
    "ovn-sbctl": northdOf("25.03.0"),
  };
  const said = async (...args: string[]) =>
    (await (await run("ovn-chassis.sh", args, commands, { ...env, FLOWS: "21" })).run()).calls.map((call) =>
      call.replace(/^ovs-vsctl .*db\.sock /, ""),
    );
  const calls = await said("netdev", "geneve", "gateway", "physnet1:br-ex:eth1", "physnet2:br-two:");
  for (const expected of [
    'set Open_vSwitch . external-ids:system-id="node-1"',
    'set Open_vSwitch . external-ids:hostname="node-1"',
    'set Open_vSwitch . external-ids:ovn-encap-ip="192.0.2.1"',
    'set Open_vSwitch . external-ids:ovn-remote="ssl:10.96.0.20:6642"',
    "--may-exist add-br br-ex -- set Bridge br-ex datapath_type=netdev",
    "--if-exists del-port eth1 -- add-port br-ex eth1 -- set Interface eth1 external-ids:genestack-uplink=true",
    'set Open_vSwitch . external-ids:ovn-bridge-mappings="physnet1:br-ex,physnet2:br-two"',
    'set Open_vSwitch . external-ids:genestack-networks="physnet1:br-ex:eth1 physnet2:br-two:"',
    'set Open_vSwitch . external-ids:ovn-cms-options="enable-chassis-as-gw"',
    'set Open_vSwitch . external-ids:ovn-match-northd-version="false"',
  ])
    assert.ok(calls.includes(expected), `${expected} in ${calls.join("\n")}`);
  assert.ok(!calls.some((call) => call.includes("add-port br-two")));
  const macs = calls.find((call) => call.includes("ovn-chassis-mac-mappings"))!;
  assert.match(macs, /="physnet1:(0e(:[0-9a-f]{2}){5}),physnet2:(?!\1)0e(:[0-9a-f]{2}){5}"$/);
  const host = await said("system", "geneve", "host");
  for (const key of ["ovn-bridge-mappings", "ovn-chassis-mac-mappings", "ovn-cms-options"])
    assert.ok(host.includes(`remove Open_vSwitch . external-ids ${key}`), key);
  const removal = "remove Open_vSwitch . other_config userspace-tso-enable";
  assert.deepEqual([calls.includes(removal), host.includes(removal)], [false, true]);
});

/** What is deleted on a node whose bridge br-ex has the uplink eth1, when it is given these networks. */
async function deletedFor(networks: string[], node: Record<string, string> = {}): Promise<string[]> {
  const commands = {
    "ovs-vsctl": `case "$*" in
      *" get "*) echo "$RECORD" ;;
      *list-br) printf '%s\\n' br-ex br-int ;;
      *list-ports*|*list-ifaces*) printf '%s\\n' $PORTS patch-provnet ;;
      *genestack-uplink=true) echo eth1 ;;
      *type=patch) echo patch-provnet ;;
    esac`,
    "ovs-appctl": 'echo "Cached: 192.0.2.0/24 dev $DEVICE SRC 192.0.2.1"',
  };
  const env = { RECORD: '"physnet1:br-ex:eth1"', PORTS: "eth1", DEVICE: "eth0", ...node };
  const script = await run("ovn-former-networks.sh", ["192.0.2.1", ...networks], commands, env);
  const { code, stderr, calls } = await script.run();
  assert.equal(code, 0, stderr);
  return calls.flatMap((call) => /del-.*/.exec(call) ?? []);
}

test("an uplink or a bridge is deleted once it is removed from the settings", async () => {
  assert.deepEqual(await deletedFor(["physnet1:br-ex:eth1"]), []);
  assert.deepEqual(await deletedFor(["renamed:br-ex:eth1"]), []);
  assert.deepEqual(await deletedFor(["physnet1:br-ex:"]), ["del-port eth1"]);
  assert.deepEqual(await deletedFor(["physnet1:br-ex2:"]), ["del-br br-ex"]);
  assert.deepEqual(await deletedFor([]), ["del-br br-ex"]);
});

test("an uplink that has moved to another bridge stays there", async () => {
  assert.deepEqual(await deletedFor(["physnet1:br-ex:", "physnet2:br-two:eth1"], { PORTS: "" }), []);
});

for (const [bridge, node] of [
  ["with the node's address", { DEVICE: "br-ex" }],
  ["with an operator's port", { PORTS: "eth1 storage" }],
  ["that an earlier version has left behind", { RECORD: "" }],
] as const)
  test(`a bridge ${bridge} stays, and so does its uplink`, async () => {
    assert.deepEqual([await deletedFor([], node), await deletedFor(["physnet1:br-ex:"], node)], [[], []]);
  });

async function pinAfter(sbctl: string, version: string, flows = "echo flow_count=21") {
  const env = { NODE_NAME: "node-1", NODE_IP: "192.0.2.1", OVN_SB_DB: "ssl:10.96.0.20:6642" };
  const commands = {
    "ovs-vsctl": "",
    "ovn-sbctl": sbctl,
    sleep: "",
    "ovs-ofctl": flows,
    "ovn-controller": `echo ovn-controller ${version}; echo Open vSwitch Library 3.5.0`,
  };
  const { calls } = await (await run("ovn-chassis.sh", ["system", "geneve", "host"], commands, env)).run();
  return calls.join().match(/ovn-match-northd-version="(\w+)"/)?.[1];
}

test("a node without flows takes those of any northd", async () => {
  for (const flows of ["exit 1", "echo flow_count=0"])
    assert.equal(await pinAfter(northdOf("26.03.0"), "25.03.0", flows), "false");
});

test("a node with flows waits for northd's version while the southbound database is down", async () => {
  const recovering = `[ "$(grep -c ^ovn-sbctl $calls)" -gt 2 ] && ${northdOf("26.03.0")}`;
  assert.equal(await pinAfter(recovering, "25.03.0"), "true");
});

for (const [change, previous, version, pinned] of [
  ["a restart, or another patch release", "25.03.0", "25.03.2", "false"],
  ["an upgrade from an LTS release to a standard one", "24.03.0", "25.09.1", "false"],
  ["an upgrade between LTS releases", "24.03.0", "26.03.0", "false"],
  ["an upgrade from a standard release to the next LTS", "24.09.0", "26.03.0", "false"],
  ["an upgrade between standard releases", "25.03.0", "25.09.0", "true"],
  ["an upgrade past an LTS release", "24.03.0", "26.09.0", "true"],
  ["a downgrade to an LTS release", "25.03.0", "24.03.6", "true"],
  ["a downgrade from an LTS release", "26.03.0", "25.03.0", "true"],
] as const)
  test(`the controller's version pin is ${pinned} after ${change}`, async () => {
    assert.equal(await pinAfter(northdOf(previous), version), pinned);
  });

for (const [database, list, code, startsNorthd] of [
  ["an empty", "true", 0, true],
  ["a populated", "echo name: ovn-controller", 0, false],
  ["an unreachable", "exit 1", 1, false],
] as const)
  test(`initializing ${database} southbound database ${startsNorthd ? "starts" : "does not start"} northd`, async () => {
    const commands = {
      "ovn-sbctl": `case "$*" in *list*) ${list} ;; *) until grep -q ^ovn-northd $calls; do :; done ;; esac`,
      "ovn-northd": "",
    };
    const result = await (await run("ovn-init.sh", [], commands)).run();
    assert.equal(result.code, code);
    assert.equal(result.calls.join().includes("ovn-northd"), startsNorthd);
  });
