import { join } from "node:path";
import { envoyProgram } from "./envoy";
import { goPrograms } from "./go-programs";
import type { ImageConfig } from "./oci";
import { prometheusFiles, prometheusVersion } from "./prometheus";
import { goModule, type GoProgram } from "./tools/go";
import { buildHelm } from "./tools/helm";

/** Registry of the images that are built here; no server answers to the name. */
export const registry = "genestack.local";

/** An image of a static executable. */
export interface ProgramImage {
  reference: string;
  program: GoProgram;
  /** Where it lies in the image. Default: /manager. */
  path?: string;
  /** First arguments of the program. */
  arguments?: string[];
  /** Default: 65532:65532. */
  user?: string;
}

/** An image made of Debian packages. */
export interface DebianImage {
  reference: string;
  suite: "bookworm" | "trixie";
  packages: string[];
  /** The package whose series the tag names. */
  version?: { package: string; series: string };
  /** Lock whose Python packages make up /var/lib/openstack: its path from images/requirements, without `.txt`. */
  python?: string;
  /** Files to copy into the file system before the scripts run: path on this machine -> folder in the image. */
  files?: () => Promise<Record<string, string>>;
  /** Scripts of this folder that finish the file system. */
  scripts?: string[];
  config: ImageConfig;
}

const path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

export const programImages: ProgramImage[] = [
  { reference: `${registry}/mariadb-operator:25.10.4`, program: goPrograms.mariadbOperator },
  { reference: `${registry}/rabbitmq-cluster-operator:2.22.1`, program: goPrograms.rabbitmqClusterOperator },
  {
    reference: `${registry}/messaging-topology-operator:1.20.1`,
    program: goPrograms.messagingTopologyOperator,
  },
  // Its charts and proxies call it by its name.
  {
    ...{ reference: `${registry}/envoy-gateway:1.9.1`, program: goPrograms.envoyGateway },
    path: "/usr/local/bin/envoy-gateway",
  },
  ...["controller", "webhook", "cainjector", "acmesolver"].map((name): ProgramImage => ({
    ...{ reference: `${registry}/cert-manager-${name}:1.21.3`, program: goPrograms.certManager },
    arguments: [name],
  })),
  {
    reference: `${registry}/prometheus-operator:0.93.0`,
    program: goPrograms.prometheusOperator,
    path: "/bin/operator",
  },
  {
    reference: `${registry}/prometheus-config-reloader:0.93.0`,
    program: goPrograms.prometheusConfigReloader,
    path: "/bin/prometheus-config-reloader",
  },
  {
    reference: `${registry}/kube-state-metrics:2.20.0`,
    program: goPrograms.kubeStateMetrics,
    path: "/kube-state-metrics",
  },
];

const mariadb: DebianImage = {
  reference: `${registry}/mariadb:11.8`,
  suite: "trixie",
  packages: ["mariadb-server", "mariadb-backup", "gosu", "pwgen", "tzdata", "socat", "zstd", "xz-utils"],
  version: { package: "mariadb-server", series: "11.8" },
  // The entrypoint that the operator was tested with comes with its source.
  files: async () => ({
    [join(
      await goModule("images/go/mariadb-operator", "github.com/mariadb-operator/mariadb-operator/v25"),
      "pkg/embed/mariadb-docker/10.11/docker-entrypoint.sh",
    )]: "/usr/local/bin",
  }),
  scripts: ["mariadb.sh"],
  config: {
    entrypoint: ["docker-entrypoint.sh"],
    command: ["mariadbd"],
    environment: [`PATH=${path}`, "MARIADB_VERSION=11.8", "LANG=C.UTF-8"],
  },
};

const rabbitmq: DebianImage = {
  reference: `${registry}/rabbitmq:4.0-management`,
  suite: "trixie",
  packages: ["rabbitmq-server"],
  version: { package: "rabbitmq-server", series: "4.0" },
  scripts: ["rabbitmq.sh"],
  config: {
    command: ["rabbitmq-server"],
    environment: [
      // The programs themselves, not Debian's wrappers, which want to be root.
      `PATH=/usr/lib/rabbitmq/bin:${path}`,
      "HOME=/var/lib/rabbitmq",
      "RABBITMQ_LOGS=-",
      "RABBITMQ_LOG_BASE=/var/lib/rabbitmq",
      "LANG=C.UTF-8",
    ],
  },
};

const memcached: DebianImage = {
  reference: `${registry}/memcached:1.6`,
  suite: "trixie",
  packages: ["memcached"],
  version: { package: "memcached", series: "1.6" },
  config: { entrypoint: ["memcached"], environment: [`PATH=${path}`], user: "11211:11211" },
};

const haproxy: DebianImage = {
  reference: `${registry}/haproxy:3.0`,
  suite: "trixie",
  packages: ["haproxy"],
  version: { package: "haproxy", series: "3.0" },
  config: { environment: [`PATH=${path}`], user: "99:99" },
};

const bind: DebianImage = {
  reference: `${registry}/bind:9.20`,
  suite: "trixie",
  packages: ["bind9"],
  version: { package: "bind9", series: "9.20" },
  config: { environment: [`PATH=${path}`], user: "42424:42424" },
};

const valkey: DebianImage = {
  reference: `${registry}/valkey:8.1`,
  suite: "trixie",
  packages: ["valkey-server"],
  version: { package: "valkey-server", series: "8.1" },
  config: { environment: [`PATH=${path}`], user: "42424:42424" },
};

/** Logs people in at OpenID providers, whose certificates are of public authorities. */
const apache: DebianImage = {
  reference: `${registry}/apache-openidc:2.4`,
  suite: "trixie",
  packages: ["apache2-bin", "libapache2-mod-auth-openidc", "ca-certificates"],
  version: { package: "apache2-bin", series: "2.4" },
  config: { environment: [`PATH=${path}`], user: "42424:42424" },
};

/** OVN's databases, northd and controller, and the Open vSwitch that they work with. */
const ovn: DebianImage = {
  reference: `${registry}/ovn:25.03`,
  suite: "trixie",
  // One of their dependencies wants the program that makes users, which systemd has as well.
  packages: ["systemd-standalone-sysusers", "ovn-central", "ovn-host", "openvswitch-switch", "iproute2"],
  version: { package: "ovn-central", series: "25.03" },
  scripts: ["user.sh"],
  config: {
    environment: [`PATH=/usr/share/ovn/scripts:/usr/share/openvswitch/scripts:${path}`],
    user: "42424:42424",
  },
};

/** libvirtd and QEMU, with what Nova asks libvirt for beside servers: devices of the node, keys of volumes. */
const libvirt: DebianImage = {
  reference: `${registry}/libvirt:11.3`,
  suite: "trixie",
  packages: [
    ...["systemd-standalone-sysusers", "libvirt-daemon", "libvirt-daemon-driver-qemu", "libvirt-clients"],
    ...["libvirt-daemon-driver-nodedev", "libvirt-daemon-driver-secret", "qemu-system-x86", "qemu-utils"],
    ...["ovmf", "iproute2"],
    // QEMU's rbd driver.
    "qemu-block-extra",
    "swtpm-tools",
  ],
  version: { package: "libvirt-daemon", series: "11.3" },
  config: { environment: [`PATH=${path}`] },
};

/** The servers of Octavia's load balancers. Their agent speaks version 1.0 of its API, as controllers of 2024.1 and 2025.1 do. */
const amphora: DebianImage = {
  reference: `${registry}/amphora:16.0`,
  suite: "trixie",
  packages: [
    ...["octavia-agent", "isc-dhcp-client", "nftables", "logrotate", "procps"],
    // What boots it, and what makes its disk.
    ...["linux-image-cloud-amd64", "initramfs-tools", "zstd", "systemd-sysv", "udev"],
    ...["dosfstools", "e2fsprogs", "fdisk", "mtools", "qemu-utils", "syslinux", "syslinux-common"],
  ],
  version: { package: "octavia-agent", series: "16.0" },
  scripts: ["amphora.sh", "disk.sh"],
  config: { environment: [`PATH=${path}`], user: "42424:42424" },
};

/** Python packages at /var/lib/openstack, where the published images have them, and the user that these run as. */
export const pythonImage = (
  image: Required<Pick<DebianImage, "reference" | "packages" | "python" | "scripts">> &
    Pick<DebianImage, "files">,
): DebianImage => ({
  ...image,
  // OpenStack 2024.1 runs on Python 3.8 to 3.11; this is the last Debian with one of them.
  suite: "bookworm",
  packages: ["python3", "ca-certificates", "netbase", "tzdata", ...image.packages],
  scripts: ["python.sh", "user.sh", ...image.scripts],
  config: { environment: [`PATH=/var/lib/openstack/bin:${path}`, "LANG=C.UTF-8"], user: "42424:42424" },
});

/** For the stores and backends of the types rbd, nfs and lvm, and for iSCSI. */
const storageClients = [
  "ceph-common",
  "python3-rados",
  "python3-rbd",
  "qemu-block-extra",
  "nfs-common",
  "lvm2",
  "thin-provisioning-tools",
  "open-iscsi",
];

/** All services of a release in one virtual environment, but Skyline. */
const openstack = (release: string): DebianImage =>
  pythonImage({
    reference: `${registry}/openstack:${release}`,
    // Neutron's server runs ovsdb-client, its metadata agent ip, sysctl, iptables and haproxy; Glance, Cinder and Nova
    // convert images; Nova speaks to libvirt, makes config drives and encrypts volumes, Keystone speaks to LDAP; Ironic makes
    // disks that machines start from, speaks IPMI and serves iPXE, and Magnum's driver for Cluster API runs helm.
    packages: [
      ...["openvswitch-common", "haproxy", "iproute2", "iptables", "procps"],
      ...["qemu-utils", "genisoimage", "cryptsetup-bin", "python3-libvirt", "python3-ldappool"],
      // Formats ephemeral disks.
      "xfsprogs",
      ...["dosfstools", "isolinux", "mtools", "syslinux-common", "ipmitool", "ipxe", "tftpd-hpa"],
      // Encrypts backups.
      "gpg",
      ...storageClients,
      // Nova 2024.1 looks for the programs, and every release for their user.
      "swtpm-tools",
    ],
    files: async () => ({ [await buildHelm()]: "/usr/local/bin" }),
    python: release,
    scripts: ["openstack.sh"],
  });

/** Skyline's API, its console, and the nginx that serves the console. */
const skyline = (release: string): DebianImage =>
  pythonImage({
    reference: `${registry}/skyline:${release}`,
    packages: ["nginx"],
    python: `skyline-${release}`,
    scripts: ["skyline.sh"],
  });

/** The proxies that Envoy Gateway makes. */
const envoy: DebianImage = {
  reference: `${registry}/envoy:1.39.1`,
  suite: "trixie",
  packages: ["ca-certificates"],
  files: async () => ({ [await envoyProgram()]: "/usr/local/bin" }),
  config: { entrypoint: ["envoy"], environment: [`PATH=${path}`], user: "65532:65532" },
};

const prometheus: DebianImage = {
  reference: `${registry}/prometheus:${prometheusVersion}`,
  suite: "trixie",
  packages: ["ca-certificates"],
  files: prometheusFiles,
  config: { entrypoint: ["prometheus"], environment: [`PATH=${path}`], user: "65534:65534" },
};

/** A program of the Prometheus project. Debian names it as its package. */
const ofPrometheus = (name: string, series: string): DebianImage => ({
  reference: `${registry}/${name}:${series}`,
  suite: "trixie",
  packages: [`prometheus-${name}`, "ca-certificates"],
  version: { package: `prometheus-${name}`, series },
  scripts: ["prometheus.sh"],
  config: { entrypoint: [`prometheus-${name}`], environment: [`PATH=${path}`], user: "65534:65534" },
});

export const debianImages: DebianImage[] = [
  mariadb,
  rabbitmq,
  memcached,
  haproxy,
  bind,
  valkey,
  apache,
  ovn,
  libvirt,
  amphora,
  envoy,
  prometheus,
  ofPrometheus("alertmanager", "0.28"),
  ofPrometheus("blackbox-exporter", "0.26"),
  ofPrometheus("mysqld-exporter", "0.17"),
  // The releases whose locks have hashes.
  ...["2024.1", "2025.1", "2026.1"].map(openstack),
  ...["2024.2", "2025.1", "2026.1"].map(skyline),
];
