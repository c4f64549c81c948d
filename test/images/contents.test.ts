import assert from "node:assert/strict";
import { before, test } from "node:test";
import { volumeBackend } from "../../components/openstack/cinder/backends";
import { volumeBackup } from "../../components/openstack/cinder/backup";
import { imageStore } from "../../components/openstack/glance/stores";
import { run } from "../../lib/run";
import { inRoot, unpackImage } from "../support/image-root";

/* Each storage type that the settings accept, with commands that fail if our images lack what it needs. */

const imports = (modules: string) => `python -c 'import ${modules}'`;
const has = (...programs: string[]) => programs.map((program) => `command -v ${program}`);
// `qemu-img --help` lists rbd even without the driver.
const qemuRbd = "qemu-img create -f rbd -o help | grep -q 'RBD object size'";

const needs: Record<string, string[]> = {
  rbd: [imports("rados, rbd"), "rbd --version", "ceph --version", qemuRbd],
  lvm: [...has("lvcreate", "thin_check", "iscsiadm", "cinder-rtstool"), imports("rtslib_fb")],
  nfs: has("mount.nfs", "qemu-img"),
  driver: has("iscsiadm"),
  files: has("qemu-img"),
  s3: [imports("boto3")],
  swift: [imports("swiftclient")],
};
const needNothing = ["none", "file", "posix"];

const roots: Record<string, string> = {};
before(async () => {
  roots.openstack = await unpackImage("openstack:2026.1");
  roots.libvirt = await unpackImage("libvirt:11.3");
});

const succeed = (image: string, commands: string[]) =>
  assert.doesNotReject(run(...inRoot(roots[image], ["set -x", ...commands].join("\n"))));

test("Every type of store, backend and backup is listed", () => {
  const types = [imageStore, volumeBackend, volumeBackup].flatMap(({ options }) =>
    options.map(({ shape }) => shape.type.value),
  );
  assert.deepEqual(new Set(types), new Set([...Object.keys(needs), ...needNothing]));
});

for (const [type, commands] of Object.entries(needs))
  test(`The OpenStack image supports the type ${type}`, () => succeed("openstack", commands));

test("The libvirt image supports rbd disks", () => succeed("libvirt", [qemuRbd]));

for (const image of ["libvirt", "openstack"])
  test(`The ${image} image supports vTPMs`, () => succeed(image, [...has("swtpm", "swtpm_setup"), "id tss"]));
