import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

/** A folder that stands for a node, with these files; those in bin/ are its commands. */
function nodeWith(context: TestContext, files: Record<string, string>) {
  const root = mkdtempSync(join(tmpdir(), "genestack-node-"));
  context.after(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  for (const [path, text] of Object.entries({ "dev/termination-log": "", ...files })) write(path, text);
  for (const script of [
    "own-openvswitch.sh",
    "node-address.sh",
    "ovn-chassis.sh",
    "ovn-uplinks.sh",
    "libvirt-state.sh",
  ])
    write(
      script,
      readFileSync(join(programs, script), "utf8").replaceAll(/\/(run\/|dev\/term)/g, `${root}$&`),
    );
  const run = (script: string, args: string[], env = {}) =>
    attempt("sh", [join(root, script), ...args], {
      env: { PATH: `${root}/bin:${process.env.PATH}`, ...env },
    });
  return { root, run };
}

/** A control socket answers if its file says so. */
const appctl = { "bin/ovs-appctl": '#!/bin/sh\ngrep -q alive "${2#--target=}"' };

for (const [what, sockets, expected] of [
  ["ours is accepted", { "db.ctl": "alive" }, /^$/],
  ["ours is accepted beside a stale socket", { "db.ctl": "alive", "ovsdb-server.7.ctl": "" }, /^$/],
  ["another is refused", { "ovsdb-server.7.ctl": "alive" }, /another Open vSwitch runs/],
  [
    "another that started after ours is refused",
    { "db.ctl": "alive", "ovsdb-server.7.ctl": "alive" },
    /another/,
  ],
  [
    "one that is not known to be ours is refused",
    { "db.ctl": "", "db.sock": "alive" },
    /does not run on this node/,
  ],
] as const)
  test(`Open vSwitch: ${what}`, async (context) => {
    const files = Object.entries(sockets).map(([name, text]) => [`run/openvswitch/${name}`, text]);
    const { code, stderr } = await nodeWith(context, { ...appctl, ...Object.fromEntries(files) }).run(
      "own-openvswitch.sh",
      ["0"],
    );
    assert.match(stderr, expected);
    assert.equal(code, stderr ? 1 : 0);
  });

const commands = {
  "bin/ip": `#!/bin/sh
case "$*" in
  *"to 10.1.0."*) echo '3: bond0.10    inet 10.1.0.7/24 brd 10.1.0.255 scope global bond0.10' ;;
  *"dev bond0.10") echo '3: bond0.10@bond0: <UP> mtu 1450 qdisc noqueue' ;;
esac`,
  "bin/ovs-vsctl": '#!/bin/sh\necho "$*"',
  "bin/ovs-ofctl": "#!/bin/sh",
};
const chassis = (context: TestContext, env: object) =>
  nodeWith(context, commands).run("ovn-chassis.sh", ["system", "geneve", "host"], {
    NODE_NAME: "a",
    NODE_IP: "10.0.0.7",
    OVN_SB_DB: "ssl:10.96.0.2:6642",
    ...env,
  });

test("the tunnel endpoint is the node's address in the tunnel network", async (context) => {
  const { stdout } = await chassis(context, { TUNNEL_NETWORK: "10.1.0.0/24", TUNNEL_MTU: "1450" });
  assert.match(stdout, /ovn-encap-ip="10\.1\.0\.7"/);
});

test("a node without such an address, or with a smaller MTU, is refused before anything is written", async (context) => {
  for (const [env, expected] of [
    [{ TUNNEL_NETWORK: "10.2.0.0/24" }, /no address in 10\.2\.0\.0\/24.*neutron\.tunnelNetwork/],
    [{ TUNNEL_NETWORK: "10.1.0.0/24", TUNNEL_MTU: "9000" }, /bond0\.10.* MTU of 1450.*neutron\.mtu/],
  ] as const) {
    const { code, stdout, stderr } = await chassis(context, env);
    assert.deepEqual([code, stdout], [1, ""]);
    assert.match(stderr, expected);
  }
});

test("libvirt's state is copied from /etc once, so that deleted instances stay deleted", async (context) => {
  const { root, run } = nodeWith(context, {
    "etc/libvirt/qemu/one.xml": "one",
    "etc/libvirt/secrets/k.base64": "key",
  });
  const copy = async () =>
    assert.equal((await run("libvirt-state.sh", [`${root}/etc`, `${root}/state`])).code, 0);
  await copy();
  assert.equal(readFileSync(`${root}/state/secrets/k.base64`, "utf8"), "key");
  assert.equal(statSync(`${root}/state/secrets`).mode & 0o777, 0o700);
  rmSync(`${root}/state/qemu/one.xml`);
  await copy();
  assert.ok(!existsSync(`${root}/state/qemu/one.xml`));
});
