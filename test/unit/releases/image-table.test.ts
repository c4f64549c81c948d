import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { debianImages, registry } from "../../../images/definitions";
import { project } from "../../../lib/paths";
import { type ImageName, ownLibvirt, ownOpenstack, publishedBuild } from "../../../releases/image-table";
import type { Contents, Software } from "../../../releases/publishers";
import { publishedBuilds } from "../../../releases/services";
import { type Component, versions } from "../../../releases/versions";

const names = Object.keys(publishedBuilds).sort() as ImageName[];

test("Every default release has a published image, and no release has two", () => {
  for (const [name, release] of Object.entries(versions))
    assert.ok(publishedBuild(name as Component, release), name);
  for (const name of names) {
    const releases = publishedBuilds[name]!.flatMap((build) => build.releases);
    assert.deepEqual(releases, [...new Set(releases)], name);
  }
});

/** The Debian or Python package that provides each. */
const packageOf: Record<Software, string> = {
  boto3: "boto3",
  "Ceph client": "python3-rbd",
  cryptography: "cryptography",
  iscsiadm: "open-iscsi",
  "libvirt-python": "python3-libvirt",
  lvm2: "lvm2",
  "magnum-capi-helm": "magnum-capi-helm",
  mkisofs: "genisoimage",
  "mount.nfs": "nfs-common",
  "python-memcached": "python-memcached",
  "QEMU's rbd driver": "qemu-block-extra",
  swtpm: "swtpm-tools",
};

test("The table agrees with the definitions of the images that this project builds", () => {
  const imagesNamed = (name: string) =>
    debianImages.filter(({ reference }) => reference.startsWith(`${registry}/${name}:`));
  assert.deepEqual(
    imagesNamed("openstack").map(({ python }) => python),
    ownOpenstack.releases,
  );
  const table: Record<string, Contents> = { openstack: ownOpenstack, libvirt: ownLibvirt };
  for (const [name, { has = [], lacks = [] }] of Object.entries(table))
    for (const { reference, packages, python } of imagesNamed(name)) {
      const lock = python ? readFileSync(join(project, `images/requirements/${python}.txt`), "utf8") : "";
      const installed = [...packages, ...(lock.match(/^[\w.-]+(?===)/gm) ?? [])];
      const present = [...has, ...lacks].filter((software) => installed.includes(packageOf[software]));
      assert.deepEqual(present, has, reference);
    }
});
