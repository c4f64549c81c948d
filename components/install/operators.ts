import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { InternalAuthority, MariadbOperator, RabbitmqOperators } from "../infrastructure";
import { type Controllers, createControllers } from "./controllers";
import { createNamespace, type Foundation, priorityClassName } from "./namespaces";

export interface Operators extends Controllers {
  internalTls?: InternalAuthority;
  mariadb: MariadbOperator;
  rabbitmq: RabbitmqOperators;
}

/**
 * Everything in the namespace `operators`.
 *
 * @param start settles when their installation may begin
 */
export function installOperators(
  spec: Spec,
  { parent, priorityClass, namespace: cloudNamespace }: Foundation,
  start: Promise<unknown>,
): Operators {
  const { settings, footprint } = spec;
  const namespace = createNamespace("operators", settings, parent);
  const opts = {
    parent,
    dependsOn: start.then((): pulumi.Resource[] => [namespace, cloudNamespace, priorityClass]),
  };
  const controllers = createControllers(spec, priorityClassName, opts);
  const internalTls = createInternalCa(settings, { parent, dependsOn: controllers.certManager });
  const image = images(settings.imageRegistry);
  const common = { namespace: "operators", priorityClassName };
  const mariadb = new MariadbOperator(
    "mariadb-operator",
    {
      ...common,
      image: image.mariadbOperator,
      clusterDomain: settings.clusterDomain,
      replicas: settings.mariadbOperator.replicas ?? footprint.operators,
      watchNamespaces: watched(settings.mariadbOperator),
      patches: settings.mariadbOperator.patches,
    },
    opts,
  );
  const rabbitmq = new RabbitmqOperators(
    "rabbitmq-operators",
    {
      ...common,
      trust: internalTls?.trust,
      images: { cluster: image.rabbitmqClusterOperator, topology: image.messagingTopologyOperator },
      replicas: settings.rabbitmqOperators.replicas ?? footprint.operators,
      watchNamespaces: watched(settings.rabbitmqOperators),
      patches: settings.rabbitmqOperators.patches,
    },
    opts,
  );
  return { ...controllers, internalTls, mariadb, rabbitmq };
}

const watched = ({ extraNamespaces = [] }: Settings["mariadbOperator"]): string[] => [
  ...new Set(["openstack", ...extraNamespaces]),
];

function createInternalCa(
  { internalTls, clusterDomain }: Settings,
  opts: pulumi.ComponentResourceOptions,
): InternalAuthority | undefined {
  if (!internalTls) return undefined;
  const args = {
    ...(internalTls === true ? {} : internalTls),
    namespace: "operators",
    clients: ["openstack", "operators"],
    clusterDomain,
  };
  return new InternalAuthority("internal", args, opts);
}
