import type { KubeObject } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { installedServices } from "../../settings/services";
import { podSpec } from "../chart/object";
import { type SecretReference, secretReferences } from "../live/secret-references";
import type { SecretKeys, Secrets } from "../live/secrets";
import type { ServiceDefinition } from "../service/definition";
import type { SecretNeed } from "../service/needs";
import { defineCheck, type Finding } from "../live/check";

type Problem = Omit<Finding, "blocks">;

/**
 * Without its Secret, a new pod does not start, and most workers have lost their old pod by then. A first update only warns: it
 * creates the Secrets' namespace, and interrupts nothing.
 *
 * @param rendered the services' objects. Without them, a Secret or key that a patch replaces is reported too.
 */
export function checkSecrets(
  { secrets, jobs }: { secrets: Secrets; jobs: KubeObject[] },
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

export const secrets = defineCheck({
  id: "secrets",
  ensures: "The Secrets that settings and patches name exist, with usable keys",
  needs: ["secrets", "jobs"],
  uses: ["rendered"],
  run: (facts, spec: Spec) => checkSecrets(facts, spec, facts.rendered),
});
