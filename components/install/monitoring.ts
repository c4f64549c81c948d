import * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import type { Spec } from "../../settings/footprints";
import type { Database, InternalAuthority, Queue } from "../infrastructure";
import { monitoringNamespace as namespace } from "../infrastructure/namespace";
import { Monitoring } from "../monitoring/monitoring";
import { PrometheusOperator } from "../monitoring/operator";
import { after, createNamespace, type Foundation } from "./namespaces";
import type { Services } from "./services";

interface Watched {
  database: Database;
  queue: Queue;
  services: Services;
  internalTls?: InternalAuthority;
}

/** Monitoring as the settings describe it, with its operator unless the cluster has one. */
export function createMonitoring(
  { settings, footprint }: Spec,
  { services, ...watched }: Watched,
  mariadbOperator: pulumi.Resource,
  foundation: Foundation,
): Monitoring {
  const opts = after(foundation, createNamespace(namespace, settings, foundation.parent), mariadbOperator);
  const image = images(settings.imageRegistry);
  const { operator, retention, storage, exporters, patches, runbookUrl, grafanaNamespace } =
    settings.monitoring;
  const operatorImages = {
    operator: image.prometheusOperator,
    configReloader: image.prometheusConfigReloader,
  };
  const installed = operator.install
    ? [
        new PrometheusOperator(
          "prometheus-operator",
          { namespace, images: operatorImages, patches: operator.patches },
          opts,
        ),
      ]
    : [];
  return new Monitoring(
    "monitoring",
    {
      ...watched,
      namespace,
      images: image,
      services: Object.values(services),
      neutron: services.neutron,
      operatorNamespace: "operators",
      replicas: footprint.operators,
      retention,
      runbookUrl,
      grafanaNamespace,
      storage: { size: storage.size, storageClass: settings.storageClass || undefined },
      exporterPatches: exporters.patches,
      patches,
    },
    pulumi.mergeOptions(opts, { dependsOn: installed }),
  );
}
