import { type Contents, genestack, type PublishedBuild } from "./publishers";
import { publishedBuilds } from "./services";
import type { Component, Release } from "./versions";

/*
 * Which image exists for which component and release, and what it contains. Each service's upstream.ts lists its own. Read from the build definitions, not asked
 * from the registries:
 * - https://opendev.org/openstack/loci (playbooks/vars*.yaml, bindep.txt, pydep.txt), up to March 2026
 * - https://opendev.org/openstack/openstack-helm-images (zuul.d, bindep.txt, pydep.txt), up to June 2026
 * - https://github.com/rackerlabs/genestack-images (.github/workflows, ContainerFiles), up to July 2026
 * - images/definitions.ts and images/requirements, for the images that this project builds
 */

/** What has one published image per OpenStack release. */
export type ImageName = Component | "masakari-monitors";

/** The published libvirt images. */
export const publishedLibvirt: Contents = { has: ["QEMU's rbd driver"], lacks: ["swtpm"] };

/** The `openstack` image that `genestack images push` builds: all services of a release but Skyline. */
export const ownOpenstack: Contents & { releases: Release[] } = {
  releases: ["2024.1", "2025.1", "2026.1"],
  has: [
    "boto3",
    "cryptography",
    "libvirt-python",
    "magnum-capi-helm",
    "mkisofs",
    "python-memcached",
    "Ceph client",
    "iscsiadm",
    "lvm2",
    "mount.nfs",
    "QEMU's rbd driver",
    "swtpm",
  ],
};

/** The `libvirt` image that `genestack images push` builds. */
export const ownLibvirt: Contents = { has: ["QEMU's rbd driver", "swtpm"] };

/** The build of a published image; undefined if the table has none for the release. */
export const publishedBuild = (name: ImageName, release: Release): PublishedBuild | undefined =>
  publishedBuilds[name]!.find(({ releases, tag }) => tag !== undefined || releases.includes(release));

/** The reference of a published image, or the one it would have. */
export function publishedReference(name: ImageName, release: Release): string {
  const { publisher, repository = name, tag } = publishedBuild(name, release) ?? publishedBuilds[name]![0];
  const variant = publisher === genestack ? "latest" : ubuntuOf(release);
  return `${publisher}/${repository}:${tag ?? `${release}-${variant}`}`;
}

/** The suffix of openstack-helm's tags, which names the Ubuntu release that it builds on. */
export const ubuntuOf = (release: Release): string =>
  `ubuntu_${release < "2025.2" ? "jammy" : release < "2026.2" ? "noble" : "resolute"}`;
