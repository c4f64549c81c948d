import { z } from "zod";
import { patches } from "../chart/patch-settings";
import { subnet } from "./subnet";

/** Go's default format of a time. */
const rewrittenDate = /^\d{4}-\d\d-\d\d [\d:.]+ [+-]\d{4} \S+$/;

/** The services' tables use MariaDB's three-byte UTF-8. */
const text = (length = 255) =>
  z
    .string()
    .max(length, `at most ${length} characters`)
    .refine((value) => !/[\p{Cc}\u{10000}-\u{10ffff}]/u.test(value), "one line of text without emoji")
    .refine((value) => !rewrittenDate.test(value), "quoted, because Pulumi rewrites an unquoted date");

const name = (length?: number) => text(length).regex(/^\S(.*\S)?$/, "text without spaces at its ends");

const count = (least: number) =>
  z
    .int()
    .min(least, `at least ${least}`)
    .max(2 ** 31 - 1, "below 2147483648");

const key = z
  .string()
  .regex(/^(?!genestack)[\w.:-]{1,255}$/, "of letters, digits and . : _ -, and not start with genestack");

/** No fractions: YAML reads the version 22.10 as 22.1. */
const properties = (keys = key) => z.record(keys, z.union([text(), z.int(), z.boolean()])).default({});

const flavor = z.strictObject({
  vcpus: count(1),
  ram: count(1),
  disk: count(0),
  ephemeral: count(0).default(0),
  swap: count(0).default(0),
  extraSpecs: properties(),
});

/** Fields of Glance's image schema. */
const imageFields =
  /^(id|name|status|visibility|protected|checksum|owner|size|virtual_size|(container|disk)_format|(created|updated|deleted)_at|deleted|tags|direct_url|min_(ram|disk)|self|file|stores|schema|locations?|os_(hidden|hash_.*|glance.*))$/;

const image = z.strictObject({
  url: z
    .url({ protocol: /^https?$/, message: "an HTTP or HTTPS URL" })
    .regex(/^[!-~]+$/, "percent-encoded")
    .refine((url) => !/^\w+:\/\/[^/]*@/.test(url), "a URL without credentials")
    .refine((url) => !/\.(gz|bz2|xz|zst|zip|tar)($|\?)/.test(url), "an uncompressed qcow2, raw or ISO file"),
  checksum: z
    .string()
    .regex(
      /^(sha256:[0-9a-fA-F]{64}|sha512:[0-9a-fA-F]{128})$/,
      "sha256: or sha512:, followed by the file's digest",
    ),
  visibility: z.enum(["public", "community", "private"]).default("public"),
  minDisk: count(0).default(0),
  minRam: count(0).default(0),
  properties: properties(
    key.refine((name) => !imageFields.test(name), "a property, not a field of the image"),
  ),
});

const network = z.strictObject({
  physicalNetwork: z.string(),
  vlan: z.int().min(1, "from 1 to 4094").max(4094, "from 1 to 4094").optional(),
  external: z.boolean().default(false),
  shared: z.boolean().default(false),
  subnets: z.record(name(), subnet).default({}),
});

const volumeType = z.strictObject({
  backend: z.string(),
  description: text().default(""),
  encrypted: z.boolean().default(false),
  extraSpecs: properties(
    key.refine((name) => name !== "volume_backend_name", "another one: set backend instead"),
  ),
});

const aggregate = z.strictObject({
  availabilityZone: name()
    .regex(/^[^:]*$/, "a name without a colon")
    .optional(),
  hosts: z.array(z.string().regex(/^[a-z0-9][a-z0-9.-]*$/, "the name of a Kubernetes node")).optional(),
  metadata: properties(
    key.refine((name) => name !== "availability_zone", "another one: set availabilityZone instead"),
  ),
});

/** By their names in each service's API. -1 is unlimited. */
const quotas = (...names: string[]) =>
  z.strictObject(Object.fromEntries(names.map((name) => [name, count(-1).optional()]))).optional();

const project = z.strictObject({
  description: text().default(""),
  quotas: z
    .strictObject({
      compute: quotas("instances", "cores", "ram", "key_pairs", "server_groups", "server_group_members"),
      volume: quotas(
        "volumes",
        "gigabytes",
        "snapshots",
        "backups",
        "backup_gigabytes",
        "per_volume_gigabytes",
      ),
      network: quotas(
        "network",
        "subnet",
        "port",
        "router",
        "floatingip",
        "security_group",
        "security_group_rule",
      ),
    })
    .default({}),
});

/** Schema of `genestack:resources`. A kind that is absent is not managed. */
export const resourceSettings = z
  .strictObject({
    flavors: z.record(name(), flavor),
    images: z.record(name(), image),
    networks: z.record(name(), network),
    volumeTypes: z.record(name(), volumeType),
    aggregates: z.record(name(), aggregate),
    projects: z.record(name(64), project),
    patches,
  })
  .partial()
  .default({});

export type Resources = Omit<z.output<typeof resourceSettings>, "patches">;

/** Name of the Job's input file. */
export const resourcesFile = "resources.json";
