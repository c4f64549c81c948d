import type { Kubectl } from "../../lib/kubectl";
import { type Spec, specOf } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { installedServices } from "../../settings/services";
import type { SecretNeed } from "../service/needs";
import type { Finding } from "./finding";
import { items } from "./read";

type Problem = Omit<Finding, "blocks">;

/** Key -> why its value is no valid OpenStack option. The values themselves are not kept. */
type SecretKeys = Map<string, Problem | undefined>;

/** The existing Secrets that the settings name. */
export type Secrets = Map<string, SecretKeys>;

export async function readSecrets(settings: Settings, kubectl: Kubectl): Promise<Secrets> {
  const { target } = settings.backup;
  const needs = installedServices(settings).flatMap(
    (service) => service.secretNeeds?.(specOf(settings)) ?? [],
  );
  const names = new Set([...needs, ...(target?.type === "s3" ? [target] : [])].map(({ secret }) => secret));
  const found = await Promise.all(
    [...names].map((name) =>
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
 */
export function checkSecrets(secrets: Secrets, spec: Spec): Finding[] {
  return installedServices(spec.settings).flatMap(({ name, secretNeeds }) => {
    // Such a patch may supply the credentials in another way.
    const isPatched = /\b(env|volumes)\b/.test(JSON.stringify(spec.settings[name].patches ?? []));
    return (secretNeeds?.(spec) ?? [])
      .flatMap((need) => problemsOf(need, secrets.get(need.secret)))
      .map((problem): Finding => ({ ...problem, blocks: isPatched ? "nothing" : "a later update" }));
  });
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
