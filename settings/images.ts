import { amphoraImage, images, monitorsImage, pinned } from "../releases/images";
import { versions } from "../releases/versions";
import { computeOf } from "./footprints";
import { installsCertManager, installsGateway } from "./gateway";
import type { ServiceName, Settings } from "./schema";

/** The OpenStack release that a service is deployed at. */
export const releaseOf = (settings: Settings, service: ServiceName): string =>
  settings[service].release ?? versions[service];

/** The image that a service is deployed with. */
export function imageOf(settings: Settings, service: ServiceName): string {
  const { image } = settings[service];
  return image === undefined
    ? images(settings.imageRegistry).openstack(service, releaseOf(settings, service))
    : pinned(image);
}

/** The image of libvirtd and QEMU. */
export function libvirtImageOf({ imageRegistry, nova: { compute } }: Settings): string {
  const own = compute?.driver === "libvirt" ? compute.image : undefined;
  return own === undefined ? images(imageRegistry).libvirt : pinned(own);
}

/** The image of Masakari's monitor of servers; undefined where none runs. */
export function monitorsImageOf(settings: Settings): string | undefined {
  const { services, masakari, imageRegistry } = settings;
  if (!services.includes("masakari") || computeOf(settings).driver !== "libvirt") return undefined;
  const own = masakari.monitorsImage;
  return own === undefined ? monitorsImage(releaseOf(settings, "masakari"), imageRegistry) : pinned(own);
}

export const hasAmphorae = ({ services, octavia }: Settings): boolean =>
  services.includes("octavia") && octavia.amphora !== undefined;

/** The image with the disk of amphorae; undefined without them, and where the settings lead to none. */
export function amphoraImageOf(settings: Settings): string | undefined {
  if (!hasAmphorae(settings)) return undefined;
  const own = settings.octavia.amphora?.image;
  return own === undefined ? amphoraImage(settings.imageRegistry) : pinned(own);
}

/** The image whose programs save the databases; only Cinder's has a client of object stores. */
export function backupImageOf(settings: Settings): string | undefined {
  const service = settings.backup.target?.type === "s3" ? "cinder" : settings.services[0];
  return settings.services.length > 0 ? imageOf(settings, service!) : undefined;
}

const certManager = [
  "certManagerController",
  "certManagerWebhook",
  "certManagerCainjector",
  "certManagerAcmesolver",
] as const;

const monitors = [
  "prometheus",
  "alertmanager",
  "blackboxExporter",
  "mysqldExporter",
  "kubeStateMetrics",
] as const;
const prometheusOperator = ["prometheusOperator", "prometheusConfigReloader"] as const;

/** Images that not every cloud runs. */
const companions = [
  ...(["apache", "bind", "valkey", "ovn", "openvswitch", "libvirt", "envoyGateway", "envoy"] as const),
  ...certManager,
  ...monitors,
  ...prometheusOperator,
];
type Companion = (typeof companions)[number];

/** What runs beside the services' own images, with these settings. */
function companionsOf(settings: Settings): Companion[] {
  const { services, keystone, gateway, monitoring } = settings;
  const { driver } = computeOf(settings);
  const hasProviders = Object.keys(keystone.identityProviders ?? {}).length > 0;
  return [
    ...(services.includes("keystone") && hasProviders ? (["apache"] as const) : []),
    ...(services.includes("designate") ? (["bind"] as const) : []),
    ...(services.includes("zaqar") || hasAmphorae(settings) ? (["valkey"] as const) : []),
    ...(services.includes("neutron") ? (["ovn", "openvswitch"] as const) : []),
    ...(services.includes("nova") && driver === "libvirt" ? (["libvirt"] as const) : []),
    ...(installsGateway(gateway) ? (["envoyGateway", "envoy"] as const) : []),
    ...(installsCertManager(settings) ? certManager : []),
    ...(monitoring.enabled ? monitors : []),
    ...(monitoring.enabled && monitoring.operator.install ? prometheusOperator : []),
  ];
}

/** References of all images that a cloud with these settings runs, each once. */
export function imagesOf(settings: Settings): string[] {
  const { openstack: _, ...all } = images(settings.imageRegistry);
  const others = { ...all, libvirt: libvirtImageOf(settings) };
  const optional = [backupImageOf(settings), monitorsImageOf(settings), amphoraImageOf(settings)];
  const always = Object.entries(all).filter(([name]) => !(companions as string[]).includes(name));
  return [
    ...new Set([
      ...always.map(([, image]) => image),
      ...settings.services.map((service) => imageOf(settings, service)),
      ...companionsOf(settings).map((name) => others[name]),
      ...optional.filter((image) => image !== undefined),
    ]),
  ];
}
