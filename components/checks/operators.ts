import { type Kubectl, list } from "../../lib/kube/client";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { defineCheck, type Finding, warning } from "../live/check";

const operators = [
  { setting: "mariadbOperator", resource: "mariadbs.k8s.mariadb.com" },
  { setting: "rabbitmqOperators", resource: "rabbitmqclusters.rabbitmq.com" },
] as const;

type OperatorSettings = Pick<Settings, (typeof operators)[number]["setting"]>;

/** Warns of databases and brokers that the stack's operators do not watch. It is no error: another operator may. */
export async function unwatchedWarnings(settings: OperatorSettings, kubectl: Kubectl): Promise<Finding[]> {
  const warnings = operators.map(async ({ setting, resource }) => {
    const watched = ["openstack", ...(settings[setting].extraNamespaces ?? [])];
    const others = (await namespacesWith(resource, kubectl)).filter((name) => !watched.includes(name));
    if (others.length === 0) return [];
    return warning(
      `the stack's operator does not reconcile the ${resource} in: ${others.join(", ")}`,
      `list these namespaces in genestack:${setting}.extraNamespaces, unless another operator watches them`,
    );
  });
  return (await Promise.all(warnings)).flat();
}

async function namespacesWith(resource: string, kubectl: Kubectl): Promise<string[]> {
  // This is only advice, so a list that fails must not stop an update.
  const servers = await list(kubectl, resource, "--all-namespaces").catch(() => []);
  return [...new Set(servers.map(({ metadata }) => metadata.namespace!))];
}

export const unwatchedServers = defineCheck({
  id: "unwatched-servers",
  ensures: "The stack's operators watch every database and broker of the cluster",
  isAdvice: true,
  needs: ["kubectl", "claims"],
  run: ({ kubectl, claims }, { settings }: Spec) =>
    claims.length > 0 ? unwatchedWarnings(settings, kubectl) : [],
});
