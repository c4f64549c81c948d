import type { Kubectl } from "../../lib/kubectl";
import { type Spec, specOf } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { installedServices } from "../../settings/services";
import type { SecretNeed } from "../service/needs";
import type { Finding } from "./finding";

/** The keys of each existing Secret that the settings name. */
export type SecretKeys = Map<string, string[]>;

/** Reads no values. */
export async function readSecretKeys(settings: Settings, kubectl: Kubectl): Promise<SecretKeys> {
  const { target } = settings.backup;
  const names = new Set(
    [
      ...installedServices(settings).flatMap((service) => service.secretNeeds?.(specOf(settings)) ?? []),
      ...(target?.type === "s3" ? [target] : []),
    ].map(({ secret }) => secret),
  );
  const read = async (name: string): Promise<[string, string[]][]> => {
    const template = "{{.metadata.name}}{{range $key, $_ := .data}} {{$key}}{{end}}";
    const flags = ["--namespace=openstack", "--ignore-not-found", `--output=go-template=${template}`];
    const [found, ...keys] = (await kubectl("get", "secret", name, ...flags)).trim().split(" ");
    return found ? [[name, keys]] : [];
  };
  return new Map((await Promise.all([...names].map(read))).flat());
}

/**
 * Without its Secret, a new pod does not start, and most workers have lost their old pod by then. A first update only warns: it
 * creates the Secrets' namespace, and interrupts nothing.
 */
export function checkSecrets(secrets: SecretKeys, spec: Spec): Finding[] {
  return installedServices(spec.settings).flatMap(({ name, secretNeeds }) => {
    // Such a patch may supply the credentials in another way.
    const isPatched = /\b(env|volumes)\b/.test(JSON.stringify(spec.settings[name].patches ?? []));
    return (secretNeeds?.(spec) ?? [])
      .flatMap((need) => problemOf(need, secrets.get(need.secret)) ?? [])
      .map((problem): Finding => ({ ...problem, blocks: isPatched ? "nothing" : "a later update" }));
  });
}

function problemOf(
  { setting, secret, keys }: SecretNeed,
  present?: string[],
): Omit<Finding, "blocks"> | undefined {
  if (!present) {
    const files = (keys.length > 0 ? keys : ["KEY"]).map((key) => `--from-file=${key}=FILE`);
    return {
      what: `genestack:${setting} needs the Secret openstack/${secret}, which does not exist`,
      remedy: `kubectl create secret generic ${secret} -n openstack ${files.join(" ")}`,
    };
  }
  const missing = keys.filter((key) => !present.includes(key));
  if (missing.length === 0) return undefined;
  return {
    what: `genestack:${setting} needs ${missing.join(" and ")} in the Secret openstack/${secret}`,
    remedy: `add or rename these keys; it has ${present.join(", ") || "none"}`,
  };
}
