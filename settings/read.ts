import type { Draft, ServiceDefinition } from "../components/service/definition";
import { UserError } from "../lib/error";
import { didYouMean } from "../lib/nearest";
import { checkConfiguration, errorsOf, type Files, findingText } from "../releases/catalogue/check";
import { checkPolicies } from "../releases/catalogue/check-policies";
import { translateConfiguration } from "../releases/catalogue/translate";
import { releaseOf } from "../releases/selection";
import { coerce } from "./coerce";
import { schemaErrors, secretKey, secretRemedy } from "./explain";
import { footprints, type Spec } from "./footprints";
import { requirements, schema, type Settings, type SettingsInput } from "./schema";
import { services } from "./services";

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
  const draft = draftOf(input);
  const wrong = services.flatMap((service) => wrongOptions(service, draft));
  const problems = [
    ...(result.success ? missingRequirements(result.data.services) : schemaErrors(input)),
    ...plainSecrets(input, isSecret),
    ...services.flatMap((service) => service.wrongSettings?.(draft) ?? []),
    ...wrong,
    ...services.flatMap((service) => wrongPolicies(service, draft)),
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
  const draft = draftOf(input);
  const valid = services.filter(({ name }) => input[name] !== undefined && draft.settings[name]);
  return {
    ...input,
    ...Object.fromEntries(valid.map((service) => [service.name, withTypes(service, input, draft)])),
  };
}

/** The keys that are valid, each by itself. */
function draftOf(input: Record<string, unknown>): Draft<Spec> {
  const keys = Object.entries(schema.shape).map(([key, type]) => [key, type.safeParse(input[key]).data]);
  const settings: Partial<Settings> = Object.fromEntries(keys);
  return { settings, footprint: settings.footprint && footprints[settings.footprint] };
}

/** The settings of a service, where the texts among its options are of the types that these have. */
function withTypes(
  { name: service, optionDefaults }: ServiceDefinition<Spec>,
  input: Record<string, unknown>,
  draft: Draft<Spec>,
): unknown {
  const release = releaseOf(draft.settings, service);
  const { config, computeGroups } = draft.settings[service] as Partial<Settings["nova"]>;
  const typed = (part: Files, defaults: Files) =>
    translateConfiguration({ service, release, config: part, defaults });
  const result = { ...(input[service] as object) };
  if (config) Object.assign(result, { config: typed(config, optionDefaults?.(draft) ?? {}) });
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

/** The mistakes in one of a stack's settings by itself; `input` has all of them. */
export function wrongSettings(key: string, input: Record<string, unknown>): string[] {
  if (!Object.hasOwn(schema.shape, key))
    return [`genestack:${key}: unknown key${didYouMean(key, Object.keys(schema.shape))}`];
  const errors = schemaErrors(input, schema.shape[key as keyof typeof schema.shape], [key]);
  if (errors.length > 0) return errors;
  const service = services.find(({ name }) => name === key);
  if (!service) return [];
  const draft = draftOf(input);
  return [
    ...(service.wrongSettings?.(draft) ?? []),
    ...wrongOptions(service, draft),
    ...wrongPolicies(service, draft),
  ];
}

const wrongOptions = (service: ServiceDefinition<Spec>, draft: Draft<Spec>): string[] => [
  ...wrongConfig(service, draft),
  ...(service.wrongOptions?.(draft) ?? []),
];

/** The mistakes in the configuration of a service, as far as its settings can be read at all. */
function wrongConfig(
  { name: service, optionDefaults }: ServiceDefinition<Spec>,
  draft: Draft<Spec>,
): string[] {
  const own = draft.settings[service];
  if (!own) return [];
  const release = releaseOf(draft.settings, service);
  const { config = {}, unchecked } = own;
  const findings = checkConfiguration({
    service,
    release,
    config,
    unchecked,
    defaults: optionDefaults?.(draft) ?? {},
  });
  return errorsOf(findings).map((finding) => {
    const { file, group, option } = finding;
    const key = unchecked?.[file]?.[group ?? ""]?.[option ?? ""] === undefined ? "config" : "unchecked";
    return `genestack:${service}.${key}: ${findingText(finding)}`;
  });
}

/** The mistakes in its policies. */
function wrongPolicies({ name: service }: ServiceDefinition<Spec>, draft: Draft<Spec>): string[] {
  const own = draft.settings[service];
  if (!own) return [];
  const release = releaseOf(draft.settings, service);
  const { config, policies = {} } = own;
  return errorsOf(checkPolicies({ service, release, policies, config })).map(
    (finding) => `genestack:${service}.policies: ${findingText(finding)}`,
  );
}
