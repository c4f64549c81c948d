import { isIPv4 } from "node:net";
import { z } from "zod";
import { isCidr } from "../../lib/cidr";
import { processors, size } from "../../lib/quantities";
import { isPolicyFile } from "../../releases/catalogue/policies";
import { isImageReference } from "../../releases/reference";
import { objectName } from "../chart/name-settings";
import { patches } from "../chart/patch-settings";
import { bytesOf, coresOf } from "../infrastructure/resources";
import type { OptionValue } from "./configuration";

/** RFC 1123 labels joined by dots, or an IPv4 address. */
export const hostName = z
  .string()
  .refine(
    (text) =>
      isIPv4(text) ||
      (text.length <= 253 &&
        /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/.test(text)),
    "a lowercase hostname such as cloud.example.org, or an IPv4 address",
  );

export const imageReference = z
  .string()
  .refine(isImageReference, "an image reference such as registry.example.org/cloud/nova:2025.1");

/** Lists and dicts can nest: [pci] alias is a list of dicts. */
const optionValue: z.ZodType<OptionValue> = z.lazy(() =>
  z.union([z.string(), z.number(), z.boolean(), z.array(optionValue), z.record(z.string(), optionValue)]),
);
const fileName = z
  .string()
  .refine(
    (name) => !isPolicyFile(name),
    "that of a configuration file; set policies under policies, next to config",
  );
export const configuration = z.record(fileName, z.record(z.string(), z.record(z.string(), optionValue)));
const quantities = z.strictObject({ cpu: processors.optional(), memory: size.optional() });
const resources = z
  .strictObject({ requests: quantities.optional(), limits: quantities.optional() })
  .superRefine(({ requests = {}, limits = {} }, context) => {
    for (const [name, amountOf] of [
      ["cpu", coresOf],
      ["memory", bytesOf],
    ] as const)
      if (amountOf(requests[name]) > amountOf(limits[name]))
        context.addIssue({
          code: "custom",
          path: ["requests", name],
          message: `at most the limit, ${limits[name]}`,
        });
  });
export const storage = z.strictObject({ size: size.optional() });
/** A volume that all pods of a service mount. */
export const sharedStorage = storage.extend({ storageClass: objectName.optional() });

/** The settings that every service has. settings/descriptions.yaml describes them. */
export const serviceSettings = z.strictObject({
  release: z
    .string()
    .regex(/^20[0-9]{2}\.[12]$/, "an OpenStack release such as 2024.1")
    .optional(),
  image: imageReference.optional(),
  replicas: z
    .strictObject({ min: z.int().min(1), max: z.int().min(1) })
    .refine(({ min, max }) => min <= max, "a range whose min does not exceed max")
    .optional(),
  autoscaleAt: z.int().min(1).optional(),
  config: configuration.optional(),
  unchecked: configuration.optional(),
  policies: z.record(z.string(), z.string()).optional(),
  resources: resources.optional(),
  patches,
});
export type ServiceSettings = z.output<typeof serviceSettings>;

/** For the services that keep records of deleted resources. Their purge commands refuse an age that reaches before 1970. */
export const purgingSettings = serviceSettings.extend({
  purgeAfterDays: z.int().min(1).max(18_000).optional(),
});

/** Private CIDRs from which users may have a service download. */
export const webServers = z
  .array(z.string().refine(isCidr, "a CIDR such as 10.1.2.0/24, or 10.1.2.3/32 for a single address"))
  .optional();

export const nodeNetwork = z.cidrv4(
  "an IPv4 network in which every node has an address, such as 10.1.0.0/24",
);
