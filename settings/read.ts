import type { z } from "zod";
import { UserError } from "../lib/error";
import { didYouMean } from "../lib/nearest";
import {
  backendGroups,
  undeclaredBackends,
  type VolumeBackend,
} from "../components/openstack/cinder/backends";
import { clashes, lacksMethod } from "../components/openstack/keystone/identity-providers";
import { storeGroups, usualStores } from "../components/openstack/glance/stores";
import { checkConfiguration, errorsOf, type Files, findingText } from "../releases/catalogue/check";
import { checkPolicies } from "../releases/catalogue/check-policies";
import { translateConfiguration } from "../releases/catalogue/translate";
import { versions } from "../releases/versions";
import { coerce, remedyFor } from "./coerce";
import { footprints } from "./footprints";
import {
  requirements,
  schema,
  type ServiceName,
  serviceNames,
  type Settings,
  type SettingsInput,
} from "./schema";

/**
 * Parses a stack's configuration as Pulumi hands it over: `genestack:<key>` -> text, objects and lists as JSON.
 * Keys of other namespaces are left alone. Reports all mistakes at once.
 *
 * @param isSecret whether the stack has a key encrypted
 */
export function readSettings(
  config: Record<string, string>,
  isSecret: (key: string) => boolean = () => true,
): Settings {
  const given = Object.entries(config)
    .filter(([key]) => key.startsWith("genestack:"))
    .map(([key, text]) => [key.slice("genestack:".length), parse(text)]);
  const input = coerceSettings(Object.fromEntries(given));
  const result = schema.safeParse(input);
  const wrong = [
    ...serviceNames.flatMap((service) => wrongOptions(service, input)),
    ...wrongOptionsOfGroups(input.nova),
    ...wrongOptionsOfDomains(input.keystone),
    ...wrongOptionsOfDrivers(input),
  ];
  const problems = [
    ...(result.success
      ? missingRequirements(result.data.services)
      : result.error.issues.flatMap((issue) => explain(issue, input))),
    ...plainSecrets(input, isSecret),
    ...undeclared(input),
    ...wrongProviders(input),
    ...wrong,
    ...serviceNames.flatMap((service) => wrongPolicies(service, input)),
  ];
  if (problems.length > 0)
    throw new UserError(
      `The stack's configuration has ${problems.length === 1 ? "an error" : `${problems.length} errors`}`,
      {
        why: `\n  - ${problems.join("\n  - ")}`,
        remedy:
          "correct Pulumi.<stack>.yaml; docs/reference/settings.md describes the keys" +
          (wrong.length > 0 ? ". Set valid options that this project does not know under unchecked" : ""),
      },
    );
  return result.data as Settings;
}

/** Checks the settings of a program that has them in itself, and not in a stack file. */
export function cloudSettings(given: SettingsInput): Settings {
  const texts = Object.entries(given).flatMap(([key, value]) =>
    value === undefined
      ? []
      : [[`genestack:${key}`, typeof value === "string" ? value : JSON.stringify(value)]],
  );
  return readSettings(Object.fromEntries(texts) as Record<string, string>);
}

/** Settings as people write them, in the forms that the schema and the options of the services have. */
export function coerceSettings(given: Record<string, unknown>): Record<string, unknown> {
  const input = coerce(schema, given) as Record<string, unknown>;
  const services = serviceNames.filter((service) => input[service] !== undefined);
  return { ...input, ...Object.fromEntries(services.map((service) => [service, withTypes(service, input)])) };
}

/** The settings of a service, where the texts among its options are of the types that these have. */
function withTypes(service: ServiceName, input: Record<string, unknown>): unknown {
  const own = schema.shape[service].safeParse(input[service]);
  if (!own.success) return input[service];
  const { release = versions[service], config, computeGroups } = own.data as Partial<Settings["nova"]>;
  const typed = (part: Files, defaults: Files) =>
    translateConfiguration({ service, release, config: part, defaults });
  const result = { ...(input[service] as object) };
  if (config) Object.assign(result, { config: typed(config, defaultsOf(service, input)) });
  if (!computeGroups) return result;
  const groups = Object.entries(computeGroups).map(([name, group]) => [
    name,
    group.config ? { ...group, config: typed(group.config, config ?? {}) } : group,
  ]);
  return { ...result, computeGroups: Object.fromEntries(groups) };
}

/** Lists and objects arrive as JSON, a key without a value as null; the rest is text. */
function parse(text: string): unknown {
  if (text === "null") return null;
  if (!/^\s*[[{]/.test(text)) return text;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** The one setting whose value no message may show. */
const secretKey = "imageRegistryLogin";
const secretRemedy = `set username and password with \`pulumi config set --secret --path genestack:${secretKey}.password\``;

function plainSecrets(input: Record<string, unknown>, isSecret: (key: string) => boolean): string[] {
  const key = `genestack:${secretKey}`;
  const isGiven = Object.keys(input[secretKey] ?? {}).length > 0;
  return isGiven && !isSecret(key) ? [`${key}: is in plain text; ${secretRemedy}`] : [];
}

function missingRequirements(services: Settings["services"]): string[] {
  return services.flatMap((service) =>
    requirements[service]
      .filter((needed) => !services.includes(needed))
      .map(
        (needed) =>
          `genestack:services: ${service} needs ${needed}, which is not listed; add ${needed} or remove ${service}`,
      ),
  );
}

/** What services set themselves and decides which groups there are. */
function defaultsOf(service: ServiceName, input: Record<string, unknown>): Files {
  if (service === "glance") {
    const stores = schema.shape.glance.safeParse(input.glance).data?.stores ?? usualStores;
    const { enabled_backends, groups } = storeGroups(stores);
    return { "glance-api.conf": { DEFAULT: { enabled_backends }, ...groups } };
  }
  if (service !== "cinder") return {};
  const backends = backendsOf(input);
  return {
    "cinder.conf": { DEFAULT: { enabled_backends: Object.keys(backends) }, ...backendGroups(backends) },
  };
}

/** The mistakes in one of a stack's settings by itself; `input` has all of them. */
export function wrongSettings(key: string, input: Record<string, unknown>): string[] {
  if (!Object.hasOwn(schema.shape, key))
    return [`genestack:${key}: unknown key${didYouMean(key, Object.keys(schema.shape))}`];
  const result = schema.shape[key as keyof typeof schema.shape].safeParse(input[key]);
  if (!result.success)
    return result.error.issues.flatMap((issue) => explain({ ...issue, path: [key, ...issue.path] }, input));
  const service = serviceNames.find((name) => name === key);
  return [
    ...(service ? [...wrongOptions(service, input), ...wrongPolicies(service, input)] : []),
    ...(service === "nova" ? wrongOptionsOfGroups(input.nova) : []),
    ...(service === "keystone" ? [...wrongProviders(input), ...wrongOptionsOfDomains(input.keystone)] : []),
    ...(service === "cinder" ? [...undeclared(input), ...wrongOptionsOfDrivers(input)] : []),
  ];
}

function backendsOf(input: Record<string, unknown>): Record<string, VolumeBackend> {
  const footprint = schema.shape.footprint.safeParse(input.footprint);
  const usual = footprint.success ? footprints[footprint.data].volumes : {};
  return schema.shape.cinder.safeParse(input.cinder).data?.backends ?? usual;
}

/** The mistakes in the configuration of a service, as far as its settings can be read at all. */
function wrongOptions(service: ServiceName, input: Record<string, unknown>): string[] {
  const own = schema.shape[service].safeParse(input[service]);
  if (!own.success) return [];
  const { release = versions[service], config = {}, unchecked } = own.data;
  const findings = checkConfiguration({
    service,
    release,
    config,
    unchecked,
    defaults: defaultsOf(service, input),
  });
  return errorsOf(findings).map((finding) => {
    const { file, group, option } = finding;
    const key = unchecked?.[file]?.[group ?? ""]?.[option ?? ""] === undefined ? "config" : "unchecked";
    return `genestack:${service}.${key}: ${findingText(finding)}`;
  });
}

/** The mistakes in its policies. */
function wrongPolicies(service: ServiceName, input: Record<string, unknown>): string[] {
  const own = schema.shape[service].safeParse(input[service]);
  if (!own.success) return [];
  const { release = versions[service], config, policies = {} } = own.data;
  return errorsOf(checkPolicies({ service, release, policies, config })).map(
    (finding) => `genestack:${service}.policies: ${findingText(finding)}`,
  );
}

/** The same of groups of compute nodes, whose options are Nova's. */
function wrongOptionsOfGroups(input: unknown): string[] {
  const own = schema.shape.nova.safeParse(input);
  if (!own.success) return [];
  const { release = versions.nova, config: defaults, computeGroups = {} } = own.data;
  return Object.entries(computeGroups).flatMap(([group, { config = {} }]) =>
    errorsOf(checkConfiguration({ service: "nova", release, config, defaults })).map(
      (finding) => `genestack:nova.computeGroups.${group}.config: ${findingText(finding)}`,
    ),
  );
}

/** The same of domains whose people are in LDAP, whose options are Keystone's. */
function wrongOptionsOfDomains(input: unknown): string[] {
  const own = schema.shape.keystone.safeParse(input);
  if (!own.success) return [];
  const { release = versions.keystone, config = {}, domains = {} } = own.data;
  const inDatabase = config["keystone.conf"]?.identity?.domain_configurations_from_database === true;
  return Object.entries(domains).flatMap(([domain, { ldap, identity = {} }]) => {
    const key = `genestack:keystone.domains.${domain}`;
    if (inDatabase)
      return [
        `${key}: has no effect with keystone.conf [identity] domain_configurations_from_database; remove one of them`,
      ];
    if (ldap.password !== undefined)
      return [`${key}.ldap.password: is in plain text; store it in a Secret, and set secret to its name`];
    const findings = checkConfiguration({
      service: "keystone",
      release,
      config: { "keystone.conf": { ldap, identity } },
    });
    return errorsOf(findings).map((finding) => `${key}: ${findingText(finding)}`);
  });
}

/** What stands in the way of identity providers, each of which is right by itself. */
function wrongProviders({ keystone, services }: Record<string, unknown>): string[] {
  const own = schema.shape.keystone.safeParse(keystone).data;
  const { identityProviders = {}, domains = {}, config } = own ?? {};
  if (Object.keys(identityProviders).length === 0) return [];
  const key = "genestack:keystone.identityProviders";
  const deployed = schema.shape.services.safeParse(services).data;
  return [
    ...clashes(identityProviders, Object.keys(domains)).map(([name, why]) => `${key}.${name}: ${why}`),
    ...(deployed && !deployed.includes("keystone")
      ? [`${key}: need keystone, which genestack:services does not list; add it or remove them`]
      : []),
    ...(lacksMethod(config)
      ? [`${key}: need the method openid, which keystone.conf [auth] methods lacks; add it there`]
      : []),
  ];
}

/** The same of drivers for volumes that the settings know nothing else of. */
function wrongOptionsOfDrivers(input: Record<string, unknown>): string[] {
  const release = schema.shape.cinder.safeParse(input.cinder).data?.release ?? versions.cinder;
  const defaults = defaultsOf("cinder", input);
  return Object.entries(backendsOf(input)).flatMap(([name, backend]) => {
    if (backend.type !== "driver") return [];
    const config = { "cinder.conf": { [name]: backend.options } };
    return errorsOf(checkConfiguration({ service: "cinder", release, config, defaults })).map((finding) => {
      // Those of secrets have one.
      const remedy =
        finding.remedy &&
        "store it in a Secret, set secret to its name, and list the option in secretOptions";
      return `genestack:cinder.backends.${name}.options: ${findingText({ ...finding, remedy })}`;
    });
  });
}

/** Backends of Cinder's that its configuration alone has. */
function undeclared(input: Record<string, unknown>): string[] {
  const { config, unchecked } = schema.shape.cinder.safeParse(input.cinder).data ?? {};
  return Object.entries({ config, unchecked }).flatMap(([key, files]) => {
    const wrong = undeclaredBackends(files, backendsOf(input));
    return wrong ? [`genestack:cinder.${key}: ${wrong}`] : [];
  });
}

function explain(issue: z.core.$ZodIssue, input: unknown): string[] {
  const key = `genestack:${issue.path.map(String).join(".") || "*"}`;
  const value = issue.path.reduce<unknown>(
    (at, part) => (at as Record<PropertyKey, unknown> | undefined)?.[part],
    input,
  );
  if (issue.path[0] === secretKey && issue.code !== "unrecognized_keys")
    return [`${key}: must have a username and a password, both strings; ${secretRemedy}`];
  const shown = value === undefined ? "is missing" : `is ${JSON.stringify(value)}`;
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys.map(
        (name) =>
          `genestack:${[...issue.path, name].join(".")}: unknown key${didYouMean(name, keysAt(issue.path))}`,
      );
    case "invalid_value": {
      const near = typeof value === "string" ? didYouMean(value, issue.values.map(String)) : "";
      return [`${key}: ${shown}, must be one of ${issue.values.map(String).join(", ")}${near}`];
    }
    case "invalid_type": {
      const scalar = typeof value === "number" || typeof value === "boolean";
      const remedy = issue.expected === "string" && scalar ? `; write "${value}"` : remedyFor(value);
      return [`${key}: ${shown}, must be of type ${issue.expected}${remedy}`];
    }
    case "invalid_union": {
      const inner = issue.errors.flat().filter((one) => one.path.length > 0);
      if (inner.length > 0)
        return inner.flatMap((one) => explain({ ...one, path: [...issue.path, ...one.path] }, input));
      return [`${key}: ${shown}, which matches none of the allowed types`];
    }
    case "invalid_key":
      return issue.issues.map(({ message }) => `${key}: its name must be ${message}`);
    default:
      return [
        `${key}: ${shown}, must be ${issue.message.replace(/^Invalid input: /, "")}${remedyFor(value)}`,
      ];
  }
}

/** The keys that the schema knows at a path, through lists and optional parts. */
function keysAt(path: PropertyKey[]): string[] {
  let at: any = schema;
  for (const part of path) {
    at = unwrap(at);
    at = at?.shape?.[part] ?? at?.element ?? at?.valueType;
  }
  return Object.keys(unwrap(at)?.shape ?? {});
}

function unwrap(type: any): any {
  while (type?.def?.innerType) type = type.def.innerType;
  return type;
}
