import type { Kubectl } from "../../lib/kubectl";
import { type Spec, specOf } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { disposableSecrets, installedServices, keySecrets } from "../../settings/services";
import { objectName } from "../chart/name-settings";
import { type KubeObject, podSpec } from "../chart/object";
import type { ServiceDefinition } from "../service/definition";
import type { SecretNeed } from "../service/needs";
import type { Finding } from "./finding";
import { items } from "./read";
import { type SecretReference, secretReferences } from "./secret-references";

type Problem = Omit<Finding, "blocks">;

/** Key -> why its value is no valid OpenStack option. The values themselves are not kept. */
type SecretKeys = Map<string, Problem | undefined>;

/** The existing Secrets that the settings and the services' patches name, and those that Jobs fill. */
export type Secrets = Map<string, SecretKeys>;

export async function readSecrets(settings: Settings, kubectl: Kubectl): Promise<Secrets> {
  const { target } = settings.backup;
  const needs = installedServices(settings).flatMap((service) => [
    ...(service.secretNeeds?.(specOf(settings)) ?? []),
    ...patchNeeds(service, settings),
  ]);
  const named = [...needs, ...(target?.type === "s3" ? [target] : [])].map(({ secret }) => secret);
  const names = new Set([...named, ...keySecrets(specOf(settings)), ...disposableSecrets(settings)]);
  // No Secret has an invalid name, and a selector could not hold one.
  const valid = [...names].filter((name) => objectName.safeParse(name).success);
  const found = await Promise.all(
    valid.map((name) =>
      items(kubectl, "secrets", "--namespace=openstack", `--field-selector=metadata.name=${name}`),
    ),
  );
  return new Map(found.flat().map(({ metadata, data }) => [metadata.name, keysOf(data)]));
}

const keysOf = (data: Record<string, string> = {}): SecretKeys =>
  new Map(Object.entries(data).map(([key, value]) => [key, optionProblem(atob(value))]));

/** oslo.config does not trim a variable, and replaces `$name` in it by another option. */
function optionProblem(value: string): Problem | undefined {
  if (/[\r\n]$/.test(value))
    return { what: "ends in a line break", remedy: "remove it; --from-env-file does, unlike --from-file" };
  if (/\$[a-z_{]/i.test(value.replaceAll(/[$\\]\$/g, "")))
    return {
      what: "has a $, which oslo.config reads as a reference to an option",
      remedy: "write each $ as $$",
    };
  return undefined;
}

/**
 * Without its Secret, a new pod does not start, and most workers have lost their old pod by then. A first update only warns: it
 * creates the Secrets' namespace, and interrupts nothing.
 *
 * @param rendered the services' objects. Without them, a Secret or key that a patch replaces is reported too.
 */
export function checkSecrets(
  { secrets, jobs = [] }: { secrets: Secrets; jobs?: KubeObject[] },
  spec: Spec,
  rendered?: KubeObject[],
): Finding[] {
  const services = installedServices(spec.settings);
  const deployed = new Set(jobs.map(({ metadata }) => metadata.labels?.["app.kubernetes.io/name"]));
  // A patch may name a Secret that this update creates with its service.
  const mayBeCreated = ({ secret }: SecretNeed): boolean =>
    services.some(({ name }) => !deployed.has(name) && secret.startsWith(`${name}-`));
  const references = rendered && secretReferences(rendered.map(podSpec));
  const problems = services
    .flatMap((service) => [
      ...declaredNeeds(service, spec, secrets),
      ...patchNeeds(service, spec.settings).filter((need) => !mayBeCreated(need)),
    ])
    .flatMap((need) => (references ? stillNeeded(need, references) : need))
    .flatMap((need) => problemsOf(need, secrets.get(need.secret)));
  // Several patches may name the same Secret.
  const distinct = new Map(problems.map((problem) => [problem.what, problem]));
  return [...distinct.values()].map((problem) => ({ ...problem, blocks: "a later update" }));
}

/** An option may point to another file of a mounted Secret, which then needs no particular key. */
function declaredNeeds(service: ServiceDefinition<Spec>, spec: Spec, secrets: Secrets): SecretNeed[] {
  const { config, unchecked } = spec.settings[service.name];
  const options = JSON.stringify([config, unchecked]);
  return (service.secretNeeds?.(spec) ?? []).map((need) => {
    const present = [...(secrets.get(need.secret)?.keys() ?? [])];
    const isRedirected = !need.areOptions && present.some((key) => options.includes(`/${key}"`));
    return isRedirected ? { ...need, keys: [] } : need;
  });
}

/** Their values are not checked: an encryption key that ends in a line break works, and must not be changed. */
const patchNeeds = ({ name }: ServiceDefinition<Spec>, settings: Settings): SecretNeed[] =>
  secretReferences(settings[name].patches).map((reference) => ({ ...reference, setting: `${name}.patches` }));

/** What is left of a need after the patches. */
function stillNeeded(need: SecretNeed, references: SecretReference[]): SecretNeed[] {
  const uses = references.filter(({ secret }) => secret === need.secret);
  const isUsed = (key: string): boolean => uses.some(({ keys }) => keys.length === 0 || keys.includes(key));
  return uses.length > 0 ? [{ ...need, keys: need.keys.filter(isUsed) }] : [];
}

function problemsOf(need: SecretNeed, present?: SecretKeys): Problem[] {
  const { setting, secret, keys, areOptions } = need;
  const place = `the Secret openstack/${secret}`;
  if (!present)
    return [
      { what: `genestack:${setting} needs ${place}, which does not exist`, remedy: createCommand(need) },
    ];
  return keys.flatMap((key) => {
    if (!present.has(key))
      return {
        what: `genestack:${setting} needs the key ${key} in ${place}`,
        remedy: `add it; the Secret has ${[...present.keys()].join(", ") || "no keys"}`,
      };
    const problem = areOptions && present.get(key);
    return problem ? { ...problem, what: `the key ${key} of ${place} ${problem.what}` } : [];
  });
}

function createCommand({ secret, keys, areOptions }: SecretNeed): string {
  const source = areOptions
    ? `--from-env-file=FILE, with the lines ${keys.map((key) => `${key}=...`).join(", ")}`
    : (keys.length > 0 ? keys : ["KEY"]).map((key) => `--from-file=${key}=FILE`).join(" ");
  return `kubectl create secret generic ${secret} -n openstack ${source}`;
}
