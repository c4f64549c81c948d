import { type Kubectl, list } from "../../lib/kube/client";

/** Key -> why its value is no valid OpenStack option. The values themselves are not kept. */
export type SecretKeys = Map<string, { what: string; remedy: string } | undefined>;

/** The Secrets of the cloud's namespace, by name. */
export type Secrets = Map<string, SecretKeys>;

export async function readSecrets(
  kubectl: Kubectl,
): Promise<{ keys: Secrets; certificates: Record<string, string> }> {
  const secrets = await list(kubectl, "secrets");
  const tls = secrets.filter(({ type, data }) => type === "kubernetes.io/tls" && data?.["tls.crt"]);
  return {
    keys: new Map(secrets.map(({ metadata, data }) => [metadata.name, keysOf(data)])),
    certificates: Object.fromEntries(tls.map(({ metadata, data }) => [metadata.name, atob(data["tls.crt"])])),
  };
}

const keysOf = (data: Record<string, string> = {}): SecretKeys =>
  new Map(Object.entries(data).map(([key, value]) => [key, optionProblem(atob(value))]));

/** oslo.config does not trim a variable, and replaces `$name` in it by another option. */
function optionProblem(value: string): { what: string; remedy: string } | undefined {
  if (/[\r\n]$/.test(value))
    return { what: "ends in a line break", remedy: "remove it; --from-env-file does, unlike --from-file" };
  if (/\$[a-z_{]/i.test(value.replaceAll(/[$\\]\$/g, "")))
    return {
      what: "has a $, which oslo.config reads as a reference to an option",
      remedy: "write each $ as $$",
    };
  return undefined;
}
