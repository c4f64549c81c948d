import { apiPorts } from "../../releases/services";
import { ovnTarget } from "./await-connections";
import { environmentName } from "./configuration";
import type { Dependency, ServiceDescription } from "./description";
import { PROGRAMS } from "./program";
import { hasDatabaseAccount } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { PodValues } from "./values";

/** `scriptTargets` of the scripts that services share. */
const sharedScripts: Record<string, Dependency[]> = {
  "keys.py": [],
  "register.py": ["keystone"],
  "service_clean.py": ["database", "keystone", "own"],
};

const ovnVariables = ["nb", "sb"].map((database) => environmentName("ovn", `ovn_${database}_connection`));

/** What the pod of a Job or CronJob must reach before it starts, as targets for `awaitConnections`. */
export function jobTargets(
  pod: PodValues,
  { scriptTargets }: ServiceDescription,
  ownUrl: string | undefined,
  surroundings: Surroundings,
): string[] {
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
  const addresses = commands
    .flatMap((command) => dependenciesOf(command, { ...sharedScripts, ...scriptTargets }))
    .flatMap((dependency) => addressOf(dependency) ?? []);
  const ovn = env.flatMap((variable) =>
    ovnVariables.includes(variable.name) && "value" in variable ? [ovnTarget(variable.value)] : [],
  );
  return [...new Set([...addresses, ...ovn])];
}

function dependenciesOf(command: string[], scripts: Record<string, Dependency[]>): Dependency[] {
  const listed = Object.entries(scripts).find(([script]) => command.includes(`${PROGRAMS}/${script}`));
  return listed?.[1] ?? ["database"];
}

function hostAndPort(url: string): string {
  const { hostname, port, protocol } = new URL(url);
  return `${hostname}:${port || (protocol === "http:" ? 80 : 443)}`;
}
