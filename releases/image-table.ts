import type { Component, Release } from "./versions";

/*
 * Which image exists for which component and release, and what it contains. Read from the build definitions, not asked
 * from the registries:
 * - https://opendev.org/openstack/loci (playbooks/vars*.yaml, bindep.txt, pydep.txt), up to March 2026
 * - https://opendev.org/openstack/openstack-helm-images (zuul.d, bindep.txt, pydep.txt), up to June 2026
 * - https://github.com/rackerlabs/genestack-images (.github/workflows, ContainerFiles), up to July 2026
 * - images/definitions.ts and images/requirements, for the images that this project builds
 */

/** Software that some settings need and some images lack. */
export type Software =
  | "boto3"
  | "Ceph client"
  | "cryptography"
  | "iscsiadm"
  | "libvirt-python"
  | "lvm2"
  | "magnum-capi-helm"
  | "mkisofs"
  | "mount.nfs"
  | "python-memcached"
  | "QEMU's rbd driver"
  | "swtpm";

/** Software that is in none of the lists is of no use to the component, or is in all of its images. */
export interface Contents {
  has?: Software[];
  lacks?: Software[];
  /** Not installed by name, but a dependency may bring it. */
  unconfirmed?: Software[];
}

/** What has one published image per OpenStack release. */
export type ImageName = Component | "masakari-monitors";

export type Publisher = "quay.io/airshipit" | "docker.io/openstackhelm" | typeof genestack;

export interface PublishedBuild extends Contents {
  publisher: Publisher;
  releases: Release[];
  /** The repository at the publisher. Default: the image's name. */
  repository?: string;
  /** One tag for all releases. */
  tag?: string;
}

/** The releases that the table covers. It says nothing about older or newer ones. */
export const tableReleases: Release[] = ["2024.1", "2024.2", "2025.1", "2025.2", "2026.1"];

const genestack = "ghcr.io/rackerlabs/genestack-images";

const build =
  (publisher: Publisher) =>
  (releases: Release[], details: Omit<PublishedBuild, "publisher" | "releases"> = {}): PublishedBuild => ({
    publisher,
    releases,
    ...details,
  });
const airship = build("quay.io/airshipit");
const dockerHub = build("docker.io/openstackhelm");
const rackspace = build(genestack);

const sinceDalmatian = tableReleases.slice(1);
const yearly: Release[] = ["2024.1", "2025.1", "2026.1"];

/**
 * The builds of each image; a release is in at most one. The first one also names the reference of a release that has no
 * build. Builds that can never run here are left out: airshipit's Octavia lacks the OVN provider, and its
 * masakari-monitors lacks libvirt's library.
 */
export const publishedBuilds: Record<ImageName, [PublishedBuild, ...PublishedBuild[]]> = {
  barbican: [airship(tableReleases)],
  blazar: [rackspace(yearly), airship(["2025.2"])],
  ceilometer: [
    rackspace(["2025.1", "2026.1"], { has: ["libvirt-python"] }),
    airship(["2024.1", "2024.2", "2025.2"], { lacks: ["libvirt-python"] }),
  ],
  cinder: [
    airship(sinceDalmatian, { has: ["boto3", "Ceph client", "lvm2", "iscsiadm"], lacks: ["mount.nfs"] }),
    airship(["2024.1"], { has: ["boto3", "Ceph client", "lvm2"], lacks: ["iscsiadm", "mount.nfs"] }),
  ],
  cloudkitty: [
    rackspace(["2025.1", "2026.1"], { unconfirmed: ["cryptography"] }),
    rackspace(["2024.1"]),
    airship(["2024.2", "2025.2"], { unconfirmed: ["cryptography"] }),
  ],
  designate: [airship(tableReleases)],
  freezer: [rackspace(["2025.1", "2026.1"]), airship(["2025.2"], { repository: "freezer-api" })],
  glance: [airship(tableReleases, { has: ["Ceph client"], lacks: ["boto3"] })],
  // Gnocchi is released independently, and works with any OpenStack release.
  gnocchi: [
    rackspace(tableReleases, {
      tag: "4.7-latest",
      has: ["Ceph client", "cryptography"],
      lacks: ["boto3"],
      // Installed for Debian's Python 3.11, while Gnocchi runs on 3.12.
      unconfirmed: ["python-memcached"],
    }),
  ],
  heat: [airship(tableReleases)],
  horizon: [airship(tableReleases)],
  ironic: [airship(tableReleases, { lacks: ["mkisofs"] })],
  keystone: [airship(tableReleases)],
  magnum: [
    rackspace(yearly, { has: ["magnum-capi-helm"] }),
    airship(["2024.2", "2025.2"], { lacks: ["magnum-capi-helm"] }),
  ],
  masakari: [
    airship(sinceDalmatian, { unconfirmed: ["cryptography"] }),
    dockerHub(["2024.1"], { unconfirmed: ["cryptography"] }),
  ],
  "masakari-monitors": [rackspace(yearly), dockerHub(["2024.2"])],
  neutron: [airship(tableReleases)],
  nova: [airship(tableReleases, { has: ["Ceph client"], lacks: ["swtpm"] })],
  octavia: [rackspace(yearly)],
  placement: [airship(tableReleases)],
  skyline: [rackspace(["2024.2", "2025.1", "2026.1"]), airship(["2025.2"])],
  zaqar: [rackspace(["2025.1", "2026.1"]), airship(["2025.2"])],
};

/** The published libvirt image, which serves all releases. */
export const publishedLibvirt: Contents = { has: ["QEMU's rbd driver"], lacks: ["swtpm"] };

/** The `openstack` image that `genestack images push` builds: all services of a release but Skyline. */
export const ownOpenstack: Contents & { releases: Release[] } = {
  releases: ["2024.1", "2025.1"],
  has: ["boto3", "cryptography", "libvirt-python", "magnum-capi-helm", "mkisofs", "python-memcached"],
  lacks: ["Ceph client", "iscsiadm", "lvm2", "mount.nfs", "swtpm"],
};

/** The `libvirt` image that `genestack images push` builds. */
export const ownLibvirt: Contents = { lacks: ["QEMU's rbd driver", "swtpm"] };

/** The build of a published image; undefined if the table has none for the release. */
export const publishedBuild = (name: ImageName, release: Release): PublishedBuild | undefined =>
  publishedBuilds[name].find(({ releases, tag }) => tag !== undefined || releases.includes(release));

/** The reference of a published image, or the one it would have. */
export function publishedReference(name: ImageName, release: Release): string {
  const { publisher, repository = name, tag } = publishedBuild(name, release) ?? publishedBuilds[name][0];
  // openstack-helm has no images of 2025.2 and later on Ubuntu 22.04 (jammy).
  const variant = publisher === genestack ? "latest" : `ubuntu_${release < "2025.2" ? "jammy" : "noble"}`;
  return `${publisher}/${repository}:${tag ?? `${release}-${variant}`}`;
}
