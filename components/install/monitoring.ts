import * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import type { CloudArgs } from "../cloud";
import type { Database, InternalAuthority, Queue } from "../infrastructure";
import { monitoringNamespace as namespace } from "../infrastructure/namespace";
import type { Services } from "./services";
import { Monitoring } from "../monitoring/monitoring";
import { PrometheusOperator } from "../monitoring/operator";

interface Watched {
  database: Database;
  queue: Queue;
  services: Services;
  internalTls?: InternalAuthority;
}

/** Monitoring as the settings describe it, with its operator unless the cluster has one. */
export function createMonitoring(
  { settings, footprint }: Required<CloudArgs>,
  { services, ...watched }: Watched,
  opts: pulumi.ComponentResourceOptions,
): Monitoring {
  const image = images(settings.imageRegistry);
  const { operator, retention, storage, exporters, patches } = settings.monitoring;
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
      storage: { size: storage.size, storageClass: settings.storageClass || undefined },
      exporterPatches: exporters.patches,
      patches,
    },
    pulumi.mergeOptions(opts, { dependsOn: installed }),
  );
}
