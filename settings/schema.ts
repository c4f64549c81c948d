import { isIPv4 } from "node:net";
import { z } from "zod";
import { namespaceName, objectName } from "../components/chart/name-settings";
import { patches } from "../components/chart/patch-settings";
import { mebibytes } from "../components/infrastructure/resources";
import { definitions } from "../components/openstack/definitions";
import { resourceSettings } from "../components/resources/settings";
import { cephSettings } from "../components/service/ceph-settings";
import { hostName, storage } from "../components/service/settings";
import { processors, size } from "../lib/quantities";
import { isImageReference } from "../releases/reference";
import { backup, restore } from "./backup";
import { gateway, internalTls } from "./gateway";
import { nodeRoles } from "./placement";

type Definition = (typeof definitions)[number];
export type ServiceName = Definition["name"];

/** Services that can be deployed, in install order. */
export const serviceNames: ServiceName[] = definitions.map(({ name }) => name);

/** The services that each of them needs. */
export const requirements = Object.fromEntries<readonly ServiceName[]>(
  definitions.map(({ name, requires }) => [name, requires]),
) as Record<ServiceName, readonly ServiceName[]>;

/** A cloud has the others only where its settings name them. */
export const defaultServices: ServiceName[] = definitions
  .filter((service) => "byDefault" in service)
  .map(({ name }) => name);

const serviceSchemas = Object.fromEntries(definitions.map(({ name, settings }) => [name, settings])) as {
  [Service in Definition as Service["name"]]: Service["settings"];
};

/** A number of MiB, or a size as other memory has. */
const inMebibytes = z.preprocess(
  (value) => (size.safeParse(value).success ? mebibytes(String(value)) : value),
  z.int().min(16),
);

const operator = z.strictObject({
  replicas: z.int().min(1).optional(),
  extraNamespaces: z.array(namespaceName).optional(),
  patches,
});

const flag = z.stringbool({ truthy: ["true"], falsy: ["false"] });

/** A user of `imageRegistry`. */
const imageRegistryLogin = z
  .strictObject({ username: z.string().min(1), password: z.string().min(1) })
  .partial()
  .refine(({ username, password }) => (username === undefined) === (password === undefined));

/** Everything that a stack file may say under `genestack:`. What it leaves out comes from the footprint. */
export const schema = z.strictObject({
  footprint: z.enum(["base", "aio"]),
  domain: hostName,
  release: z
    .string()
    .regex(/^(20[0-9]{2}\.[12])?$/, "an OpenStack release such as 2025.1")
    .default(""),
  region: z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]*$/, "letters, digits, dots, dashes")
    .default("RegionOne"),
  /** DNS domain of the Kubernetes cluster. */
  clusterDomain: hostName
    .refine((name) => !isIPv4(name), "a DNS domain such as cluster.local")
    .default("cluster.local"),
  /** UID of kube-system in a cluster that the cloud may move to. */
  moveToCluster: z
    .string()
    .regex(
      /^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})?$/,
      "the UID of the new cluster's namespace kube-system",
    )
    .default(""),
  skipChecks: z.array(z.string()).default([]),
  /** Labels and tolerations of control-plane, compute and network nodes. */
  nodes: nodeRoles,
  /** What leads to the services under their names. Default: something that is none of this stack's. */
  gateway,
  /** Whether services speak TLS with each other, and with database, queue and cache. */
  internalTls,
  nodeCertificates: flag.default(false),
  audit: flag.default(false),
  logFormat: z.enum(["text", "json"]).default("text"),
  /** Registry that holds all images, instead of the public ones. */
  imageRegistry: z
    .string()
    .refine(
      (text) => text === "" || isImageReference(`${text}/image`),
      "HOST[:PORT][/PATH] without a scheme or a trailing slash, such as registry.example.org/cloud",
    )
    .default(""),
  /** Who pulls images from it, where it asks. Encrypted in the stack file. */
  imageRegistryLogin: imageRegistryLogin.default({}),
  /** StorageClass of every volume; the cluster's default where empty. */
  storageClass: z
    .string()
    .refine((text) => text === "" || objectName.safeParse(text).success, "the name of a StorageClass")
    .default(""),
  /** Whether databases, images, keys and vhosts stay when the stack is destroyed. */
  retainData: flag.default(true),
  services: z.array(z.enum(serviceNames)).default(defaultServices),
  ceph: cephSettings,
  resources: resourceSettings,
  /** How the databases are saved. */
  backup: backup.extend({ patches }).prefault({}),
  /** The saved data that the cloud is to have. */
  restore: restore.default({}),
  /** What holds for the services that do not say so themselves. */
  containers: z
    .strictObject({
      /** What each asks for. */
      requests: z.strictObject({ cpu: processors, memory: size }).optional(),
      /** Percent of the requested CPU above which the autoscaler makes more pods. */
      autoscaleAt: z.int().min(1).optional(),
    })
    .default({}),
  /** Metrics, alerts and dashboards. */
  monitoring: z
    .strictObject({
      enabled: z.boolean().optional(),
      retention: z
        .string()
        .regex(/^[1-9]\d*[hdwy]$/, "a duration such as 48h, 15d, 8w or 1y")
        .default("15d"),
      storage: z.strictObject({ size: size.default("20Gi") }).prefault({}),
      operator: z.strictObject({ install: z.boolean().default(true), patches }).prefault({}),
      runbookUrl: z
        .string()
        .regex(/^https?:\/\/[^\s#{}]+$/, "an http or https URL without a fragment")
        .optional(),
      grafanaNamespace: namespaceName.optional(),
      exporters: z.strictObject({ patches }).default({}),
      patches,
    })
    .prefault({}),
  mariadbOperator: operator.default({}),
  rabbitmqOperators: operator.default({}),
  database: z
    .strictObject({
      replicas: z.int().min(1).optional(),
      maxConnections: z.int().min(10).optional(),
      memory: size.optional(),
      storage: storage.optional(),
      /** What leads to the one of several servers that takes writes. */
      proxy: z.strictObject({ checkSeconds: z.int().min(1).max(60).optional(), patches }).default({}),
      patches,
    })
    .default({ proxy: {} }),
  queue: z
    .strictObject({
      replicas: z.int().min(1).optional(),
      memory: size.optional(),
      storage: storage.optional(),
      patches,
    })
    .default({}),
  cache: z
    .strictObject({ replicas: z.int().min(1).optional(), memory: inMebibytes.optional(), patches })
    .default({}),
  ...serviceSchemas,
});

export type Settings = z.output<typeof schema>;
/** As people write them. */
export type SettingsInput = z.input<typeof schema>;
