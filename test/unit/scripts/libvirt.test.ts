import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

const program = readFileSync(join(programs, "libvirt.sh"), "utf8");

/** Runs a part of libvirt.sh on a node that is a folder, NODE in its arguments, with some files. */
async function onNode<Result>(
  files: Record<string, string>,
  args: string[],
  look: (said: { code: number; stderr: string }, node: string) => Result,
): Promise<Result> {
  const node = mkdtempSync(join(tmpdir(), "genestack-libvirt-"));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(node, path)), { recursive: true });
      writeFileSync(join(node, path), text);
    }
    mkdirSync(join(node, "/etc/libvirt"), { recursive: true });
    writeFileSync(
      join(node, "libvirt.sh"),
      program.replaceAll(/\/(etc|sys|proc|dev\/kvm|var\/lib\/nova|var\/log)\b/g, `${node}$&`),
    );
    return look(
      await attempt("sh", [join(node, "libvirt.sh"), ...args.map((word) => word.replace("NODE", node))]),
      node,
    );
  } finally {
    rmSync(node, { recursive: true });
  }
}

const good = { "/proc/1/comm": "systemd\n", "/proc/cpuinfo": "flags\t\t: fpu vme sse\n" };
const checked = (files: Record<string, string>, kind: string) =>
  onNode(files, ["check", kind], ({ code, stderr }) => [code, stderr] as const);

test("a node without virtualisation is refused for kvm, and for nothing else", async () => {
  const [code, said] = await checked(good, "kvm");
  assert.equal(code, 1);
  assert.match(said, /^the node cannot use .*\/dev\/kvm.*\n {2}fix: .*compute\.virtType: qemu/);
  for (const kind of ["qemu", "auto"]) assert.deepEqual(await checked(good, kind), [0, ""]);
});

test("in control groups of version 1 libvirtd leaves the pod's, in which its servers would end with it", async () => {
  const [pids, memory] = ["/sys/fs/cgroup/pids/cgroup.procs", "/sys/fs/cgroup/memory/cgroup.procs"];
  const left = (files: Record<string, string>) =>
    onNode({ [pids]: "", [memory]: "", ...files }, ["leave_groups"], ({ code }, node) => {
      assert.equal(code, 0);
      return [pids, memory].map((file) => /^\d+\n$/.test(readFileSync(join(node, file), "utf8")));
    });
  assert.deepEqual(await left({}), [true, true]);
  assert.deepEqual(await left({ "/sys/fs/cgroup/cgroup.controllers": "cpu" }), [false, false]);
});

test("of what a server says on its console the last MiB takes room", async () => {
  const log = "/var/lib/nova/instances/1/console.log";
  const text = "0123456789abcdef".repeat(262144);
  const short = "/var/lib/nova/instances/2/console.log";
  await onNode({ [log]: text, [short]: "login:" }, ["trim_consoles"], ({ code, stderr }, node) => {
    assert.equal(code, 0, stderr);
    const { size, blocks } = statSync(join(node, log));
    assert.equal(size, text.length);
    assert.ok(blocks * 512 < 2 ** 21, `${blocks * 512} bytes`);
    assert.ok(readFileSync(join(node, log), "utf8").endsWith(text.slice(-(2 ** 20))));
    assert.equal(readFileSync(join(node, short), "utf8"), "login:");
  });
});

test("A console log that disappears while it is trimmed is no error", async () => {
  for (const command of ["stat", "fallocate"]) {
    const files = { "/var/lib/nova/instances/1/console.log": "x".repeat(2 ** 21) };
    const script = `${command}() { rm "$log"; command ${command} "$@"; }; trim_consoles`;
    await onNode(files, ["eval", script], ({ code, stderr }) => {
      assert.match(stderr, new RegExp(`^${command}: .*console.log`));
      assert.equal(code, 0);
    });
  }
});

test("An old log is deleted only if it is that of an instance that has left the node", async () => {
  const logs = ["instance-gone", "instance-here", "instance-recent", "other"];
  const files = {
    ...Object.fromEntries(logs.map((name) => [`/var/log/libvirt/qemu/${name}.log`, ""])),
    "/etc/libvirt/qemu/instance-here.xml": "",
  };
  const script =
    "cd NODE/var/log/libvirt/qemu; touch -d '32 days ago' *; touch -d '29 days ago' *recent*; prune_logs";
  await onNode(files, ["eval", script], ({ code, stderr }, node) => {
    assert.equal(code, 0, stderr);
    assert.deepEqual(
      readdirSync(join(node, "var/log/libvirt/qemu")),
      logs.slice(1).map((name) => `${name}.log`),
    );
  });
});

test("a node with a libvirtd of its own is refused, whatever else begins like it", async () => {
  for (const name of ["libvirtd", "virtqemud"]) {
    const [code, said] = await checked({ ...good, "/proc/7/comm": `${name}\n` }, "qemu");
    assert.equal(code, 1);
    assert.match(
      said,
      new RegExp(`^the node runs ${name}, .*\\n {2}fix: .*systemctl disable --now ${name}\\.service`),
    );
  }
  assert.deepEqual(await checked({ ...good, "/proc/7/comm": "libvirtd-watch\n" }, "qemu"), [0, ""]);
});

test("a key of Ceph becomes a secret of libvirt's that only root may read", async () => {
  const uuid = "457eb676-33da-42ec-9a8c-9293d545c337";
  const keyring = '[client.cinder]\n\tkey = QVFB/abc==\n\tcaps mon = "profile rbd"\n';
  await onNode({ "/keyring": keyring }, ["ceph_secret", uuid, "NODE/keyring"], ({ code, stderr }, node) => {
    assert.equal(code, 0, stderr);
    const file = join(node, `/etc/libvirt/secrets/${uuid}`);
    assert.equal(readFileSync(`${file}.base64`, "utf8").trim(), "QVFB/abc==");
    assert.equal(statSync(`${file}.base64`).mode & 0o777, 0o600);
    assert.match(readFileSync(`${file}.xml`, "utf8"), new RegExp(`<uuid>${uuid}</uuid>`));
  });
});
