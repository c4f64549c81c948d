import type * as pulumi from "@pulumi/pulumi";
import { describe, type KubeObject, podSpec } from "./chart/object";
import { warn } from "./chart/warn";

/** What holds for each object of a cloud in production. The pack in policy/ enforces it. */
export interface ProductionRule {
  description: string;
  /** What is wrong with an object, and the remedy. */
  check: (object: KubeObject) => string | false;
}

/** Whether resources of this type are objects of Kubernetes. What sets fields of others' objects is none. */
export const isObjectType = (type: string): boolean =>
  type.startsWith("kubernetes:") && !type.endsWith("Patch");

interface Container {
  image: string;
  securityContext?: { privileged?: boolean };
}

export function containersOf(object: KubeObject): Container[] {
  const { initContainers = [], containers = [] } = podSpec(object) ?? {};
  return [...(initContainers as unknown as Container[]), ...(containers as unknown as Container[])];
}

/** Agents that work on their nodes' disks, networks and servers. */
const agents =
  /^(nova-libvirt|nova-compute(-.+)?|cinder-backup|cinder-volume-.+|neutron-metadata-agent|ovn-vswitchd)$/;

const privileged: ProductionRule["check"] = (object) =>
  containersOf(object).some(({ securityContext }) => securityContext?.privileged) &&
  !agents.test(object.metadata.name) &&
  "has a privileged container; fix: remove the patch, or list it under `allowed` in --policy-pack-config";

/** MariaDB, RabbitMQ with and without TLS, memcached, Valkey and its sentinels, OVN's databases. */
const dataPorts = [3306, 5671, 5672, 11211, 6379, 26379, 6641, 6642];

/** Specifications of the Services that lead to data: the object's own, or those that its operator makes. */
function dataServicesOf({
  kind,
  spec,
}: KubeObject): ({ type?: string; externalIPs?: string[] } | undefined)[] {
  if (kind === "MariaDB") return [spec.service, spec.primaryService, spec.secondaryService];
  if (kind === "RabbitmqCluster") return [spec.service, spec.override?.service?.spec];
  return kind === "Service" && spec.ports?.some(({ port }: { port: number }) => dataPorts.includes(port))
    ? [spec]
    : [];
}

const exposed: ProductionRule["check"] = (object) =>
  dataServicesOf(object).some(
    ({ type = "ClusterIP", externalIPs = [] } = {}) => type !== "ClusterIP" || externalIPs.length > 0,
  ) &&
  "is reachable from outside the cluster; fix: use a Service of type ClusterIP, and kubectl port-forward for manual access";

const disposable: ProductionRule["check"] = ({ kind, spec }) =>
  ((kind === "Database" && spec.cleanupPolicy !== "Skip") ||
    (kind === "Vhost" && spec.deletionPolicy !== "retain")) &&
  "would lose its data when it is removed from the stack; fix: genestack:retainData: true";

const withoutQuorum: ProductionRule["check"] = ({ kind, metadata, spec }) => {
  if (kind === "Vhost")
    return (
      spec.defaultQueueType !== "quorum" &&
      "creates queues that are not replicated; fix: defaultQueueType: quorum"
    );
  const votes =
    kind === "MariaDB" ||
    kind === "RabbitmqCluster" ||
    (kind === "StatefulSet" && /^ovn-[ns]b$/.test(metadata.name));
  return (
    votes &&
    (spec.replicas < 3 || spec.replicas % 2 === 0) &&
    `has replicas: ${spec.replicas}; fix: 3, 5 or 7`
  );
};

export const makesRestorePoints = ({ kind, metadata }: KubeObject): boolean =>
  kind === "CronJob" && metadata.name === "backup-points";

const suspended: ProductionRule["check"] = (object) =>
  makesRestorePoints(object) &&
  object.spec.suspend === true &&
  "is suspended; fix: remove the patch from genestack:backup";

export const productionRules: Record<string, ProductionRule> = {
  "no-privileged-pods": {
    description: "Only node agents are privileged.",
    check: privileged,
  },
  "no-public-databases": {
    description: "Databases, queues and caches are reachable only from inside the cluster.",
    check: exposed,
  },
  "retain-data": {
    description: "Databases and vhosts are retained when they are removed from the stack.",
    check: disposable,
  },
  quorum: {
    description: "Clustered services keep a quorum after losing one replica, and queues are replicated.",
    check: withoutQuorum,
  },
  "restore-points": {
    description: "Scheduled backups are not suspended.",
    check: suspended,
  },
};

/** Pulumi runs a pack only when its command line names it. Every other preview warns of what the pack would refuse. */
export const warnOfBrokenRules: pulumi.ResourceTransformation = ({ type, props, resource }) => {
  if (!isObjectType(type)) return undefined;
  const object = props as KubeObject;
  for (const [name, { check }] of Object.entries(productionRules)) {
    const violation = check(object);
    // A resource has no URN until its transformations have run.
    if (violation) queueMicrotask(() => warn(`rule ${name}: ${describe(object)} ${violation}`, resource));
  }
  return undefined;
};
