import type { Release } from "./versions";

/* The vocabulary of `images` in each service's upstream.ts. */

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

export interface PublishedBuild extends Contents {
  publisher: string;
  releases: Release[];
  /** The repository at the publisher. Default: the image's name. */
  repository?: string;
  /** One tag for all releases. */
  tag?: string;
  /** Values of `genestack:release` that have no usable image. The service then runs the last of `releases`. */
  fallbackFor?: Release[];
}

/**
 * The builds of an image; a release is in at most one. The first one also names the reference of a release that has no
 * build. Builds that can never run here are left out: airshipit's Octavia lacks the OVN provider, and its
 * masakari-monitors lacks libvirt's library.
 */
export type PublishedBuilds = [PublishedBuild, ...PublishedBuild[]];

/** The releases that the table covers. It says nothing about older or newer ones. */
export const tableReleases: Release[] = ["2024.1", "2024.2", "2025.1", "2025.2", "2026.1"];

export const genestack = "ghcr.io/rackerlabs/genestack-images";

const build =
  (publisher: string) =>
  (releases: Release[], details: Omit<PublishedBuild, "publisher" | "releases"> = {}): PublishedBuild => ({
    publisher,
    releases,
    ...details,
  });
export const airship = build("quay.io/airshipit");
export const dockerHub = build("docker.io/openstackhelm");
export const rackspace = build(genestack);

export const sinceDalmatian = tableReleases.slice(1);
export const yearly: Release[] = ["2024.1", "2025.1", "2026.1"];
