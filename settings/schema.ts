import { isIPv4 } from "node:net";
import { z } from "zod";
import { isCidr } from "../lib/cidr";
import { mebibytes } from "../components/infrastructure/resources";
import { definitions } from "../components/openstack/ceilometer/definitions";
import { volumeBackend } from "../components/openstack/cinder/backends";
import { volumeBackup } from "../components/openstack/cinder/backup";
import { prices } from "../components/openstack/cloudkitty/prices";
import { measureStore } from "../components/openstack/gnocchi/stores";
import { agentImages, machineNetwork } from "../components/openstack/ironic/settings";
import { identityProviders } from "../components/openstack/keystone/identity-providers";
import { ldapDomains } from "../components/openstack/keystone/ldap-domains";
import { compute } from "../components/openstack/nova/compute";
import { amphoraSettings } from "../components/openstack/octavia/amphora-settings";
import type { OptionValue } from "../components/service/configuration";
import { imageStore } from "../components/openstack/glance/stores";
import { storageName } from "../components/service/storage";
import { isPolicyFile } from "../releases/catalogue/policies";
import { processors, size } from "../lib/quantities";
import { backup, restore } from "./backup";
import { gateway, internalTls } from "./gateway";
import { network, nodeNetwork } from "../components/openstack/neutron/settings";
import { patches } from "../components/chart/patch-settings";
import { nodeRoles } from "./placement";

/** Services that can be deployed, in install order, with the services that each of them needs. */
export const requirements = {
  keystone: [],
  glance: ["keystone"],
  placement: ["keystone"],
  barbican: ["keystone"],
  cinder: ["keystone", "glance"],
  neutron: ["keystone"],
  nova: ["keystone", "glance", "placement", "neutron"],
  heat: ["keystone"],
  designate: ["keystone"],
  octavia: ["keystone", "neutron"],
  masakari: ["keystone", "nova"],
  magnum: ["keystone", "glance", "barbican", "neutron", "nova", "heat"],
  ironic: ["keystone", "glance"],
  gnocchi: ["keystone"],
  ceilometer: ["keystone", "gnocchi", "nova"],
  cloudkitty: ["keystone", "ceilometer", "gnocchi"],
  zaqar: ["keystone"],
  blazar: ["keystone", "neutron", "nova", "placement"],
  freezer: ["keystone"],
  horizon: ["keystone"],
  // Whoever logs in is told what Neutron can do.
  skyline: ["keystone", "neutron"],
} as const satisfies Record<string, readonly string[]>;

export type ServiceName = keyof typeof requirements;
export const serviceNames = Object.keys(requirements) as ServiceName[];

/** A cloud has the others only where its settings name them. */
export const defaultServices: ServiceName[] = [
  "keystone",
  "glance",
  "placement",
  "barbican",
  "cinder",
  "neutron",
  "nova",
  "heat",
  "horizon",
  "skyline",
];

/** RFC 1123 labels joined by dots, or an IPv4 address. */
const hostName = z
  .string()
  .refine(
    (text) =>
      isIPv4(text) ||
      (text.length <= 253 &&
        /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/.test(text)),
    "a lowercase hostname such as cloud.example.org, or an IPv4 address",
  );

/** Lists and dicts, of which some hold others: [pci] alias is a list of dicts. */
const optionValue: z.ZodType<OptionValue> = z.lazy(() =>
  z.union([z.string(), z.number(), z.boolean(), z.array(optionValue), z.record(z.string(), optionValue)]),
);
const fileName = z
  .string()
  .refine(
    (name) => !isPolicyFile(name),
    "that of a configuration file; set policies under policies, next to config",
  );
const configuration = z.record(fileName, z.record(z.string(), z.record(z.string(), optionValue)));
const quantities = z.strictObject({ cpu: processors.optional(), memory: size.optional() });
const storage = z.strictObject({ size: size.optional() });
const sharedStorage = storage.extend({ storageClass: z.string().min(1).optional() });

/** A number of MiB, or a size as other memory has. */
const inMebibytes = z.preprocess(
  (value) => (size.safeParse(value).success ? mebibytes(String(value)) : value),
  z.int().min(16),
);

const service = z.strictObject({
  /** OpenStack release, by default that of releases/versions.ts. */
  release: z
    .string()
    .regex(/^20[0-9]{2}\.[12]$/, "an OpenStack release such as 2024.1")
    .optional(),
  /** Image reference instead of the release's. */
  image: z.string().min(1).optional(),
  /** Bounds of the horizontal autoscaler. */
  replicas: z
    .strictObject({ min: z.int().min(1), max: z.int().min(1) })
    .refine(({ min, max }) => min <= max, "a range whose min does not exceed max")
    .optional(),
  /** Configuration file -> group -> option -> value, merged over the defaults. */
  config: configuration.optional(),
  /** The same for what this project does not know, such as a plugin's options; merged over config. */
  unchecked: configuration.optional(),
  /** Name of a rule -> who may do it, in the language of oslo.policy. */
  policies: z.record(z.string(), z.string()).optional(),
  /** Requests and limits of the API's container. */
  resources: z.strictObject({ requests: quantities.optional(), limits: quantities.optional() }).optional(),
  patches,
});

/** Private addresses of web servers that users may name: others are for the cloud itself. */
const webServers = z
  .array(z.string().refine(isCidr, "a CIDR such as 10.1.2.0/24, or 10.1.2.3/32 for a single address"))
  .optional();

/** Compute nodes with settings of their own. */
const computeGroup = z.strictObject({
  label: z
    .record(z.string(), z.string())
    .refine((labels) => Object.keys(labels).length === 1, "one label, such as { cpus: pinned }"),
  config: configuration.optional(),
});

const nova = service.extend({
  compute: compute.optional(),
  computeGroups: z
    .record(z.string().regex(/^[a-z0-9]([a-z0-9-]{0,28}[a-z0-9])?$/, "a name such as pinned"), computeGroup)
    .optional(),
  console: z.enum(["novnc", "none"]).optional(),
  /** Network that live migration uses. Default: that of the nodes' Kubernetes addresses. */
  migrationNetwork: nodeNetwork.optional(),
});

const operator = z.strictObject({ replicas: z.int().min(1).optional(), patches });

/** A user of `imageRegistry`. */
const imageRegistryLogin = z
  .strictObject({ username: z.string().min(1), password: z.string().min(1) })
  .partial()
  .refine(({ username, password }) => (username === undefined) === (password === undefined));

/** Everything that a stack file may say under `genestack:`. What it leaves out comes from the footprint. */
export const schema = z.strictObject({
  footprint: z.enum(["base", "aio"]),
  domain: hostName,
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
  /** Labels and tolerations of control-plane, compute and network nodes. */
  nodes: nodeRoles,
  /** What leads to the services under their names. Default: something that is none of this stack's. */
  gateway,
  /** Whether services speak TLS with each other, and with database, queue and cache. */
  internalTls,
  /** Registry that holds all images, instead of the public ones. */
  imageRegistry: z.string().default(""),
  /** Who pulls images from it, where it asks. Encrypted in the stack file. */
  imageRegistryLogin: imageRegistryLogin.default({}),
  /** StorageClass of every volume; the cluster's default where empty. */
  storageClass: z.string().default(""),
  /** Whether databases, images, keys and vhosts stay when the stack is destroyed. */
  retainData: z.stringbool({ truthy: ["true"], falsy: ["false"] }).default(true),
  services: z.array(z.enum(serviceNames)).default(defaultServices),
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
      enabled: z.boolean().default(false),
      retention: z
        .string()
        .regex(/^[1-9]\d*[hdwy]$/, "a duration such as 48h, 15d, 8w or 1y")
        .default("15d"),
      storage: z.strictObject({ size: size.default("20Gi") }).prefault({}),
      operator: z.strictObject({ install: z.boolean().default(true), patches }).prefault({}),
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
  keystone: service
    .extend({
      /** Domains whose people are in LDAP, by name. */
      domains: ldapDomains.optional(),
      /** OpenID providers at which people log in, by name. */
      identityProviders: identityProviders.optional(),
    })
    .default({}),
  glance: service
    .extend({
      /** Of images in files. The class must offer ReadWriteMany where several nodes serve them. */
      storage: sharedStorage.optional(),
      /** What holds images, by name; the first one is the default. */
      stores: z
        .record(storageName, imageStore)
        .refine((stores) => Object.keys(stores).length > 0, "at least one store")
        .optional(),
      webServers,
    })
    .default({}),
  placement: service.default({}),
  barbican: service.default({}),
  neutron: service
    .extend({
      ...network,
      ovn: z
        .strictObject({
          servers: z
            .int()
            .min(1)
            .refine((count) => count % 2 === 1, "an odd number, for a quorum: 1, 3 or 5")
            .optional(),
          storage: storage.optional(),
          patches,
        })
        .default({}),
    })
    .default({ ovn: {} }),
  cinder: service
    .extend({
      /** What holds volumes, by name; the first one is the default. */
      backends: z.record(storageName, volumeBackend).optional(),
      backup: volumeBackup.optional(),
    })
    .default({}),
  nova: nova.default({}),
  heat: service.extend({ webServers }).default({}),
  designate: service
    .extend({
      /** What zones call the servers that answer for them. Default: ns under the cloud's domain. */
      nameServers: z.tuple([hostName], hostName).optional(),
      /** Further pools of name servers, by name. */
      pools: z
        .record(
          z
            .string()
            .regex(
              /^(?!default$)[a-z][a-z0-9]{0,19}$/,
              "a name such as internal, but not default: up to 20 letters and digits",
            ),
          z.strictObject({ nameServers: z.tuple([hostName], hostName) }),
        )
        .optional(),
    })
    .default({}),
  octavia: service.extend({ amphora: amphoraSettings.optional() }).default({}),
  masakari: service
    .extend({
      /** Image with masakari-monitors instead of the release's. */
      monitorsImage: z.string().min(1).optional(),
    })
    .default({}),
  magnum: service
    .extend({
      /** Secret with the kubeconfig of the cluster that makes clusters. */
      managementCluster: z.string().min(1).optional(),
    })
    .default({}),
  ironic: service.extend({ agent: agentImages.optional(), network: machineNetwork.optional() }).default({}),
  gnocchi: service
    .extend({
      /** Of measures in files. The class must offer ReadWriteMany where several nodes serve them. */
      storage: sharedStorage.optional(),
      /** What holds measures. Default: files. */
      store: measureStore.optional(),
    })
    .default({}),
  ceilometer: service.extend({ definitions: definitions.optional() }).default({}),
  cloudkitty: service.extend({ prices: prices.optional() }).default({}),
  zaqar: service.default({}),
  blazar: service.default({}),
  freezer: service.default({}),
  horizon: service.default({}),
  skyline: service.default({}),
});

export type Settings = z.output<typeof schema>;
/** As people write them. */
export type SettingsInput = z.input<typeof schema>;
export type ServiceSettings = z.output<typeof service>;
