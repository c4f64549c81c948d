import type { Kubectl } from "../../lib/kubectl";
import type { Settings } from "../../settings/schema";

const operators = [
  { setting: "mariadbOperator", resource: "mariadbs.k8s.mariadb.com" },
  { setting: "rabbitmqOperators", resource: "rabbitmqclusters.rabbitmq.com" },
] as const;

type OperatorSettings = Pick<Settings, (typeof operators)[number]["setting"]>;

/** Warns of databases and brokers that the stack's operators do not watch. It is no error: another operator may. */
export async function unwatchedWarnings(settings: OperatorSettings, kubectl: Kubectl): Promise<string[]> {
  const warnings = operators.map(async ({ setting, resource }) => {
    const watched = ["openstack", ...(settings[setting].extraNamespaces ?? [])];
    const others = (await namespacesWith(resource, kubectl)).filter((name) => !watched.includes(name));
    if (others.length === 0) return [];
    return (
      `the stack's operator does not reconcile the ${resource} in: ${others.join(", ")}\n` +
      `  fix: list these namespaces in genestack:${setting}.extraNamespaces, unless another operator watches them`
    );
  });
  return (await Promise.all(warnings)).flat();
}

async function namespacesWith(resource: string, kubectl: Kubectl): Promise<string[]> {
  const output = "--output=jsonpath={.items[*].metadata.namespace}";
  // A new cluster has no such CRD.
  const names = await kubectl("get", resource, "--all-namespaces", output).catch(() => "");
  return [...new Set(names.match(/\S+/g))];
}
