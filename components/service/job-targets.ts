import { type ApiName, apiPorts } from "./api-ports";
import { ovnTarget } from "./await-connections";
import { environmentName } from "./configuration";
import { PROGRAMS } from "./program";
import { hasDatabaseAccount } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { PodValues } from "./values";

/** `own`: the API of the service that runs the script. */
type Dependency = "database" | "own" | ApiName;

/**
 * What each script connects to, where that is not just the database. List an API only if the Job is ordered after it
 * (`afterwards`, `dependsOn`, `uses`): otherwise the Job would time out on a service that starts later. kubernetes_api.py
 * retries the Kubernetes API itself, and no Job depends on RabbitMQ.
 */
const scripts: Record<string, Dependency[]> = {
  "amphora_certificates.py": [],
  "amphora_resources.py": ["keystone", "glance", "neutron", "nova"],
  "ceilometer_resources.py": ["keystone"],
  "certificates.py": [],
  "cinder_internal_tenant.py": ["database", "keystone"],
  "deregister.py": ["keystone"],
  "flavors.py": ["database", "keystone", "own"],
  "identity_providers.py": ["keystone"],
  "keys.py": [],
  "provider_network.py": ["keystone", "neutron"],
  "rating_prices.py": ["keystone", "own"],
  "register.py": ["keystone"],
  "reservation_pool.py": ["keystone"],
  "service_clean.py": ["database", "keystone", "own"],
};

const ovnVariables = ["nb", "sb"].map((database) => environmentName("ovn", `ovn_${database}_connection`));

/** What the pod of a Job or CronJob must reach before it starts, as targets for `awaitConnections`. */
export function jobTargets(pod: PodValues, ownUrl: string | undefined, surroundings: Surroundings): string[] {
  const { namespace, database, keystone } = surroundings;
  const { command, init = {}, env = [] } = pod;
  const addressOf = (dependency: Dependency): string | undefined => {
    if (dependency === "database")
      return database && hasDatabaseAccount(pod) ? `${database.host}:${database.port}` : undefined;
    if (dependency !== "own" && dependency !== "keystone")
      return `${dependency}-api.${namespace}.svc:${apiPorts[dependency]}`;
    // Only Keystone itself has no `keystone`.
    const url = dependency === "keystone" ? (keystone?.internalUrl ?? ownUrl) : ownUrl;
    return url && hostAndPort(url);
  };
  const commands = [...Object.values(init).map((container) => container.command), command];
  const addresses = commands.flatMap(dependenciesOf).flatMap((dependency) => addressOf(dependency) ?? []);
  const ovn = env.flatMap((variable) =>
    ovnVariables.includes(variable.name) && "value" in variable ? [ovnTarget(variable.value)] : [],
  );
  return [...new Set([...addresses, ...ovn])];
}

function dependenciesOf(command: string[]): Dependency[] {
  const listed = Object.entries(scripts).find(([script]) => command.includes(`${PROGRAMS}/${script}`));
  return listed?.[1] ?? ["database"];
}

function hostAndPort(url: string): string {
  const { hostname, port, protocol } = new URL(url);
  return `${hostname}:${port || (protocol === "http:" ? 80 : 443)}`;
}
