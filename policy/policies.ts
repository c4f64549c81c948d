import type { Policies, PolicyResource, ResourceValidation } from "@pulumi/policy";
import { describe, type KubeObject, podSpec } from "../components/chart/object";

/** What sets fields of others' objects is none. */
const isObject = ({ type }: { type: string }): boolean =>
  type.startsWith("kubernetes:") && !type.endsWith("Patch");

const objectsOf = (resources: PolicyResource[]): KubeObject[] =>
  resources.filter(isObject).map(({ props }) => props as KubeObject);

/** A policy on single objects: `check` says what is wrong with one, and the remedy. */
const eachObject =
  (check: (object: KubeObject, config: { allowed?: string[] }) => string | false): ResourceValidation =>
  (resource, report) => {
    if (!isObject(resource)) return;
    const object = resource.props as KubeObject;
    const violation = check(object, resource.getConfig());
    if (violation) report(`${describe(object)} ${violation}`);
  };

interface Container {
  image: string;
  securityContext?: { privileged?: boolean };
}

function containersOf(object: KubeObject): Container[] {
  const { initContainers = [], containers = [] } = podSpec(object) ?? {};
  return [...(initContainers as unknown as Container[]), ...(containers as unknown as Container[])];
}

/** Agents that work on their nodes' disks, networks and servers. */
const agents =
  /^(nova-libvirt|nova-compute(-.+)?|cinder-backup|cinder-volume-.+|neutron-metadata-agent|ovn-vswitchd)$/;

const privileged = eachObject(
  (object, { allowed = [] }) =>
    containersOf(object).some(({ securityContext }) => securityContext?.privileged) &&
    !agents.test(object.metadata.name) &&
    !allowed.includes(object.metadata.name) &&
    "has a privileged container; remedy: take the patch away, or name it under `allowed` in --policy-pack-config",
);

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

const exposed = eachObject(
  (object) =>
    dataServicesOf(object).some(
      ({ type = "ClusterIP", externalIPs = [] } = {}) => type !== "ClusterIP" || externalIPs.length > 0,
    ) &&
    "can be reached from outside the cluster; remedy: a Service of type ClusterIP, and kubectl port-forward for people",
);

const disposable = eachObject(
  ({ kind, spec }) =>
    ((kind === "Database" && spec.cleanupPolicy !== "Skip") ||
      (kind === "Vhost" && spec.deletionPolicy !== "retain")) &&
    "would lose its data with its declaration; remedy: genestack:retainData: true",
);

const withoutQuorum = eachObject(({ kind, metadata, spec }) => {
  if (kind === "Vhost")
    return (
      spec.defaultQueueType !== "quorum" &&
      "makes queues that go with their broker; remedy: defaultQueueType: quorum"
    );
  const votes =
    kind === "MariaDB" ||
    kind === "RabbitmqCluster" ||
    (kind === "StatefulSet" && /^ovn-[ns]b$/.test(metadata.name));
  return (
    votes &&
    (spec.replicas < 3 || spec.replicas % 2 === 0) &&
    `has replicas: ${spec.replicas}; remedy: 3, 5 or 7`
  );
});

export const policies: Policies = [
  {
    name: "no-privileged-pods",
    description: "Only the agents that work on their nodes are privileged.",
    configSchema: { properties: { allowed: { type: "array", items: { type: "string" } } } },
    validateResource: privileged,
  },
  {
    name: "no-public-databases",
    description: "Databases, queues and caches are reached from inside the cluster only.",
    validateResource: exposed,
  },
  {
    name: "retain-data",
    description: "Databases and virtual hosts outlive their declaration.",
    validateResource: disposable,
  },
  {
    name: "quorum",
    description: "Servers that vote keep a majority without one of them, and queues are replicated.",
    validateResource: withoutQuorum,
  },
  {
    name: "restore-points",
    description: "Databases are saved on a schedule.",
    validateStack: ({ resources }, report) => {
      const objects = objectsOf(resources);
      const schedule = objects.find(
        ({ kind, metadata }) => kind === "CronJob" && metadata.name === "backup-points",
      );
      if (objects.some(({ kind }) => kind === "Database") && (!schedule || schedule.spec.suspend))
        report(
          "CronJob backup-points is missing or suspended; remedy: take the patch out of genestack:backup",
        );
    },
  },
  {
    name: "image-digests",
    description: "All nodes run the same image, whatever becomes of its tag.",
    // A new checkout has no digests: they are those of the day on which its owner records them.
    enforcementLevel: "advisory",
    validateStack: ({ resources }, report) => {
      const images = objectsOf(resources).flatMap((object): string[] => [
        ...containersOf(object).map(({ image }) => image),
        // Of servers that operators run.
        ...(object.spec?.image ? [object.spec.image] : []),
      ]);
      const loose = [...new Set(images)].filter((image) => !image.includes("@sha256:")).sort();
      if (loose.length > 0) report(`no digest: ${loose.join(", ")}; remedy: genestack images update`);
    },
  },
];
