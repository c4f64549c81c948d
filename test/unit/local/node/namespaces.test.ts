import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { bootScript, onNode, ownFolders } from "../../../../local/node/namespaces";
import { nodesOf } from "../../../../local/node/node";
import { goldenObjects, podsOf, stacks } from "../../../support/golden";

const nodes = nodesOf(3);
const lines = bootScript(nodes[1]!, nodes).split("\n");

test("A node knows the way to the pods of the others, and to the machine for everything else", () => {
  assert.deepEqual(
    lines.filter((line) => line.startsWith("ip route")),
    [
      "ip route add default via 172.30.0.1",
      "ip route add 10.244.0.0/24 via 172.30.0.11",
      "ip route add 10.244.2.0/24 via 172.30.0.13",
    ],
  );
  assert.ok(lines.includes("ip address add 172.30.0.12/24 dev eth0"));
});

test("Mounts of a node are apart before any is made, and the script ends as what holds the namespaces", () => {
  assert.equal(lines[0], "mount --make-rshared /");
  assert.equal(lines.at(-1), 'exec "$3" "$1/"');
  assert.equal(spawnSync("sh", ["-n"], { input: lines.join("\n") }).status, 0);
});

test("A program of the one node is started as it is, and one of an isolated node never on the machine instead", () => {
  assert.deepEqual(onNode(nodesOf(1)[0]!, "containerd", ["--config", "x"]), [
    "containerd",
    ["--config", "x"],
  ]);
  // None of this checkout runs.
  const never = { ...nodes[0]!, name: "genestack-none" };
  assert.throws(() => onNode(never, "containerd", []), /genestack-none is not running\s+fix: make up/);
});

/** Devices and the kernel are the machine's in any case. */
const ofMachine = ["/dev", "/lib/modules", "/run/udev", "/sys/fs/cgroup"];

test("Whatever folder of its node a pod mounts, each node has its own", () => {
  const mounts = podsOf(stacks.flatMap(goldenObjects)).flatMap(({ spec }) =>
    [...(spec.initContainers ?? []), ...spec.containers]
      .flatMap(({ volumeMounts = [] }) => volumeMounts)
      .flatMap(({ name, readOnly = false }) => {
        const { hostPath } = spec.volumes.find((volume: { name: string }) => volume.name === name) ?? {};
        return hostPath ? [{ path: hostPath.path, readOnly }] : [];
      }),
  );
  assert.ok(mounts.some(({ path }) => path === "/run/openvswitch"));
  const shared = mounts.filter(
    ({ path }) => !ownFolders.some((own) => `${path}/`.startsWith(`${own}/`)) && !ofMachine.includes(path),
  );
  // libvirt's pod reads the node's own /etc/libvirt through it, because Talos cannot create that folder.
  assert.deepEqual(
    shared.filter(({ path, readOnly }) => !(path === "/etc" && readOnly)),
    [],
  );
});

test("With a read-only /etc, a node has no folders of its own there", () => {
  const folders = (script: string) => /^for folder in (.*); do$/m.exec(script)![1]!.split(" ");
  const strict = bootScript(nodes[1]!, nodes, true);
  const dropped = folders(lines.join("\n")).filter((folder) => !folders(strict).includes(folder));
  assert.deepEqual(dropped, ["/etc/iscsi", "/etc/libvirt"]);
  assert.match(strict, /remount,bind,ro/);
  assert.doesNotMatch(lines.join("\n"), /remount/);
  assert.equal(spawnSync("sh", ["-n"], { input: strict }).status, 0);
});
