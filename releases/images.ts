import digests from "./digests.json";
import { type ImageName, publishedBuild, publishedReference, ubuntuOf } from "./image-table";
import { tableReleases } from "./publishers";
import type { Component, Release } from "./versions";

/** Image references of everything that the cloud runs. */
export interface Images {
  mariadb: string;
  rabbitmq: string;
  memcached: string;
  haproxy: string;
  /** BIND. */
  bind: string;
  valkey: string;
  /** Apache with mod_auth_openidc. */
  apache: string;
  mariadbOperator: string;
  rabbitmqClusterOperator: string;
  messagingTopologyOperator: string;
  /** OVN's databases, northd and controller. */
  ovn: string;
  openvswitch: string;
  /** libvirtd and QEMU. `libvirtImage` chooses a newer published one where Nova's release has it. */
  libvirt: string;
  envoyGateway: string;
  /** The proxies that Envoy Gateway makes. */
  envoy: string;
  certManagerController: string;
  certManagerWebhook: string;
  certManagerCainjector: string;
  /** The page by which a name is proven to an authority. */
  certManagerAcmesolver: string;
  prometheus: string;
  alertmanager: string;
  blackboxExporter: string;
  mysqldExporter: string;
  kubeStateMetrics: string;
  prometheusOperator: string;
  prometheusConfigReloader: string;
  /** The image of one OpenStack component at a release. */
  openstack(component: Component, release: Release): string;
}

const certManager = (program: string): [string, string, string] => [
  "quay.io/jetstack",
  `cert-manager-${program}:v1.21.3`,
  `cert-manager-${program}:1.21.3`,
];

/**
 * The public registry of each image, its name and tag there, and those in a registry of one's own where they differ.
 * Servers that are built from a distribution's packages take its fixes as they come: there the tag names the series.
 */
const published: Record<Exclude<keyof Images, "openstack">, [home: string, name: string, own?: string]> = {
  mariadb: ["docker.io/library", "mariadb:11.8.6", "mariadb:11.8"],
  rabbitmq: ["docker.io/library", "rabbitmq:4.0.9-management", "rabbitmq:4.0-management"],
  memcached: ["docker.io/library", "memcached:1.6.38", "memcached:1.6"],
  haproxy: ["docker.io/library", "haproxy:3.0.11", "haproxy:3.0"],
  bind: ["docker.io/internetsystemsconsortium", "bind9:9.20", "bind:9.20"],
  valkey: ["docker.io/valkey", "valkey:8.1"],
  // Kolla's Keystone has both: docker/keystone/keystone-base in https://opendev.org/openstack/kolla
  apache: ["quay.io/openstack.kolla", "keystone:2025.1-ubuntu-noble", "apache-openidc:2.4"],
  mariadbOperator: ["ghcr.io/mariadb-operator", "mariadb-operator:25.10.4"],
  // Without the public registry's folder, "cluster-operator" would not say of what.
  rabbitmqClusterOperator: [
    "ghcr.io/rabbitmq",
    "cluster-operator:2.22.1",
    "rabbitmq-cluster-operator:2.22.1",
  ],
  messagingTopologyOperator: ["ghcr.io/rabbitmq", "messaging-topology-operator:1.20.1"],
  ovn: ["quay.io/airshipit", "ovn:ubuntu_noble", "ovn:25.03"],
  openvswitch: ["quay.io/airshipit", "openvswitch:latest-ubuntu_noble", "ovn:25.03"],
  libvirt: ["docker.io/openstackhelm", "libvirt:2024.1-ubuntu_jammy", "libvirt:11.3"],
  envoyGateway: ["docker.io/envoyproxy", "gateway:v1.9.1", "envoy-gateway:1.9.1"],
  envoy: ["docker.io/envoyproxy", "envoy:distroless-v1.39.1", "envoy:1.39.1"],
  certManagerController: certManager("controller"),
  certManagerWebhook: certManager("webhook"),
  certManagerCainjector: certManager("cainjector"),
  certManagerAcmesolver: certManager("acmesolver"),
  prometheus: ["quay.io/prometheus", "prometheus:v3.13.7", "prometheus:3.13.7"],
  alertmanager: ["quay.io/prometheus", "alertmanager:v0.28.1", "alertmanager:0.28"],
  blackboxExporter: ["quay.io/prometheus", "blackbox-exporter:v0.26.0", "blackbox-exporter:0.26"],
  mysqldExporter: ["quay.io/prometheus", "mysqld-exporter:v0.17.2", "mysqld-exporter:0.17"],
  kubeStateMetrics: [
    "registry.k8s.io/kube-state-metrics",
    "kube-state-metrics:v2.20.0",
    "kube-state-metrics:2.20.0",
  ],
  prometheusOperator: [
    "quay.io/prometheus-operator",
    "prometheus-operator:v0.93.0",
    "prometheus-operator:0.93.0",
  ],
  prometheusConfigReloader: [
    "quay.io/prometheus-operator",
    "prometheus-config-reloader:v0.93.0",
    "prometheus-config-reloader:0.93.0",
  ],
};

/**
 * The reference with the digest that digests.json has for it: all nodes run the same image then, whatever becomes of its
 * tag. The tag stays, for mariadb-operator reads the server's version from it, beside a digest as well.
 */
export function pinned(reference: string): string {
  const digest = (digests as Record<string, string>)[reference];
  return digest === undefined ? reference : `${reference}@${digest}`;
}

/** Whether a public registry has the image of a component. A release that the table does not cover may have one. */
export function isPublished(component: ImageName, release: Release): boolean {
  return !tableReleases.includes(release) || publishedBuild(component, release) !== undefined;
}

/**
 * The published image that can stand in a registry of one's own under a name such as `libvirt:8.0`. There is none with all
 * services of a release.
 */
export function publishedAs(name: string): string | undefined {
  const [, release] = /^skyline:(.+)$/.exec(name) ?? [];
  if (release !== undefined)
    return isPublished("skyline", release) ? images().openstack("skyline", release) : undefined;
  const found = Object.values(published).find(([, image, own = image]) => own === name);
  return found && pinned(`${found[0]}/${found[1]}`);
}

/**
 * All images, from the public registries or, where `registry` is given, from that one. A registry of one's own holds
 * one image per OpenStack release with all services in it, but Skyline, which needs other versions of libraries, and
 * one with OVN and Open vSwitch; the public ones have one image per service. All of OpenStack have the virtual
 * environment at /var/lib/openstack and run as user 42424.
 */
export function images(registry = ""): Images {
  const reference = (name: keyof typeof published) => {
    const [home, image, own = image] = published[name];
    return pinned(registry === "" ? `${home}/${image}` : `${registry}/${own}`);
  };
  return {
    mariadb: reference("mariadb"),
    rabbitmq: reference("rabbitmq"),
    memcached: reference("memcached"),
    haproxy: reference("haproxy"),
    bind: reference("bind"),
    valkey: reference("valkey"),
    apache: reference("apache"),
    mariadbOperator: reference("mariadbOperator"),
    rabbitmqClusterOperator: reference("rabbitmqClusterOperator"),
    messagingTopologyOperator: reference("messagingTopologyOperator"),
    ovn: reference("ovn"),
    openvswitch: reference("openvswitch"),
    libvirt: reference("libvirt"),
    envoyGateway: reference("envoyGateway"),
    envoy: reference("envoy"),
    certManagerController: reference("certManagerController"),
    certManagerWebhook: reference("certManagerWebhook"),
    certManagerCainjector: reference("certManagerCainjector"),
    certManagerAcmesolver: reference("certManagerAcmesolver"),
    prometheus: reference("prometheus"),
    alertmanager: reference("alertmanager"),
    blackboxExporter: reference("blackboxExporter"),
    mysqldExporter: reference("mysqldExporter"),
    kubeStateMetrics: reference("kubeStateMetrics"),
    prometheusOperator: reference("prometheusOperator"),
    prometheusConfigReloader: reference("prometheusConfigReloader"),
    openstack: (component, release) => pinned(openstackImage(component, release, registry)),
  };
}

function openstackImage(name: ImageName, release: Release, registry: string): string {
  if (registry === "") return publishedReference(name, release);
  return `${registry}/${name === "skyline" ? "skyline" : "openstack"}:${release}`;
}

/** The image with masakari-monitors, which public registries have apart from Masakari. */
export const monitorsImage = (release: Release, registry: string): string =>
  pinned(openstackImage("masakari-monitors", release, registry));

/** The image with libvirtd and QEMU for a release of Nova. openstack-helm builds one for each release since 2025.2. */
export const libvirtImage = (release: Release, registry: string): string =>
  registry === "" && release >= "2025.2"
    ? pinned(`quay.io/airshipit/libvirt:${release}-${ubuntuOf(release)}`)
    : images(registry).libvirt;

/** The image with the disk of Octavia's amphorae, named by the version of their agent. No public registry has one. */
export const amphoraImage = (registry: string): string | undefined =>
  registry === "" ? undefined : pinned(`${registry}/amphora:16.0`);
