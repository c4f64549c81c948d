import { imageOf } from "../components/service/cloud-spec";
import { images } from "../releases/images";
import { specOf } from "./footprints";
import { installsCertManager, installsGateway } from "./gateway";
import type { Settings } from "./schema";
import { installedServices } from "./services";

export { imageOf } from "../components/service/cloud-spec";
export { releaseOf } from "../releases/selection";

/** The image whose programs save the databases; only Cinder's has a client of object stores. */
export function backupImageOf(settings: Settings): string | undefined {
  const service = settings.backup.target?.type === "s3" ? "cinder" : settings.services[0];
  return settings.services.length > 0 ? imageOf(settings, service!) : undefined;
}

const infrastructure = [
  "mariadb",
  "rabbitmq",
  "memcached",
  "haproxy",
  "mariadbOperator",
  "rabbitmqClusterOperator",
  "messagingTopologyOperator",
] as const;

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

/** References of all images that a cloud with these settings runs, each once. */
export function imagesOf(settings: Settings): string[] {
  const { gateway, monitoring } = settings;
  const image = images(settings.imageRegistry);
  const addOns = [
    ...(installsGateway(gateway) ? (["envoyGateway", "envoy"] as const) : []),
    ...(installsCertManager(settings) ? certManager : []),
    ...(monitoring.enabled ? monitors : []),
    ...(monitoring.enabled && monitoring.operator.install ? prometheusOperator : []),
  ];
  const backup = backupImageOf(settings);
  return [
    ...new Set([
      ...infrastructure.map((name) => image[name]),
      ...settings.services.map((service) => imageOf(settings, service)),
      ...installedServices(settings).flatMap((service) => service.images?.(specOf(settings)) ?? []),
      ...addOns.map((name) => image[name]),
      ...(backup ? [backup] : []),
    ]),
  ];
}
