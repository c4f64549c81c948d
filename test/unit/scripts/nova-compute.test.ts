import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { attempt } from "../../../lib/run";
import { programs } from "./python";

/** Runs a program of nova-compute's in a folder that stands for the pod's root; paths in the arguments are of that root. */
async function inPod(
  program: string,
  args: string[],
  files: Record<string, string> = {},
  address = "10.0.0.9",
) {
  const root = mkdtempSync(join(tmpdir(), "genestack-compute-"));
  try {
    for (const folder of ["bin", "sbin", "proc", "dev", "tmp", "run/libvirt", "volumes/files"])
      mkdirSync(join(root, folder), { recursive: true });
    for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text, { mode: 0o755 });
    const echo = '#!/bin/sh\necho "$0 $*"\n';
    for (const name of ["mount", "nova-compute", "nsenter"])
      writeFileSync(join(root, "bin", name), echo, { mode: 0o755 });
    writeFileSync(join(root, "bin/python"), '#!/bin/sh\nshift\nexec "$@"\n', { mode: 0o755 });
    const text = readFileSync(join(programs, program), "utf8");
    writeFileSync(
      join(root, program),
      text.replaceAll(/\/(s?bin\/(?:mount|cryptsetup)|proc|dev|tmp|run\/libvirt|volumes\/)/g, `${root}$&`),
    );
    const env = {
      ...{ PATH: `${join(root, "bin")}:${process.env.PATH}`, NAMESPACE: "openstack" },
      OS_DEFAULT__MY_IP: address,
    };
    const { code, stdout, stderr } = await attempt("sh", [join(root, program), ...args], { env });
    assert.equal(code, 0, stderr);
    const options = program === "nova-compute.sh" ? readFileSync(join(root, "tmp/node.conf"), "utf8") : "";
    return { said: stdout.trim().replaceAll(root, ""), options };
  } finally {
    rmSync(root, { recursive: true });
  }
}

test("what nova-compute takes for a share of a server is the pod's volume, and other mounts are what they were", async () => {
  const folder = "/var/lib/nova/mnt/1";
  const type = { "sbin/mount.nfs": "" };
  const nfs = async (...words: string[]) =>
    (await inPod("mount", ["-t", "nfs", ...words, folder], type)).said;
  assert.equal(await nfs("files:/volumes"), `/bin/mount --bind /volumes/files ${folder}`);
  assert.equal(await nfs("-o", "vers=4", "files:/volumes"), `/bin/mount --bind /volumes/files ${folder}`);
  for (const share of ["10.0.0.9:/volumes", "files:/other", "fd00::9:/volumes"])
    assert.equal(await nfs(share), `/bin/mount -t nfs ${share} ${folder}`);
});

test("the node has the programs for storage on the network that the image lacks", async () => {
  const onNode = async (program: string, ...args: string[]) =>
    assert.equal(
      (await inPod(program, args)).said.replace("/bin/", ""),
      `nsenter --target 1 --mount -- ${program} ${args.join(" ")}`,
    );
  await onNode("mount", "-t", "nfs", "10.0.0.9:/volumes", "/var/lib/nova/mnt/1");
  await onNode("iscsiadm", "-m", "session");
  await onNode("cryptsetup", "isLuks", "/dev/sdb");
});

test("a volume that is a file is not formatted: it is encrypted within qcow2", async () => {
  const device = join(mkdtempSync(join(tmpdir(), "genestack-volume-")), "volume");
  const isLuks = async (text: string) => {
    writeFileSync(device, text);
    return (await inPod("cryptsetup", ["isLuks", "--verbose", device])).said;
  };
  assert.equal(await isLuks("QFI\xfb\0"), "");
  assert.match(await isLuks("an empty disk"), /nsenter .* cryptsetup isLuks/);
  rmSync(dirname(device), { recursive: true });
});

test("processors that do not virtualise are emulated, and the service's own files come after that", async () => {
  const args = ["nova-compute", "--config-file=/etc/nova/nova.conf"];
  const { said, options } = await inPod("nova-compute.sh", args, { "proc/cpuinfo": "flags\t\t: fpu vme\n" });
  assert.match(options, /^\[libvirt\]\nvirt_type = qemu\n/);
  assert.match(said, /nova-compute --config-file=\/tmp\/node\.conf --config-file=\/etc\/nova\/nova\.conf$/);
});

test("other nodes reach it by the name that the cluster's DNS has for its address", async () => {
  const name = async (address: string) => {
    const files = { "proc/cpuinfo": "" };
    const { options } = await inPod("nova-compute.sh", ["nova-compute"], files, address);
    return /live_migration_inbound_addr = (\S+)/.exec(options)![1];
  };
  assert.equal(await name("10.0.0.9"), "10-0-0-9.openstack.pod.cluster.local");
  assert.equal(await name("2001:db8::9"), "2001-db8--9.openstack.pod.cluster.local");
});

test("a node's second nova-compute starts only once the first has exited", async () => {
  const first = `#!/bin/sh
root=\${0%/bin/*}
sh $root/nova-compute.sh nova-compute 9>&- 2>$root/log &
timeout 20 sh -c "until grep -qs waiting $root/log; do sleep 0.1; done" && echo first exits`;
  const { said } = await inPod("nova-compute.sh", ["first"], { "proc/cpuinfo": "", "bin/first": first });
  assert.match(said, /^first exits\n\/bin\/nova-compute /);
});
