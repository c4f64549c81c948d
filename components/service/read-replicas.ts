import { environmentName, type Groups } from "./configuration";
import { databaseOption, type ServiceDescription, type Workload } from "./description";
import { isTrue } from "./rules/reading";
import { databaseUrl } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { EnvValues } from "./values";

/** oslo.db 18 added the option. Before, only the queries that a service marks as asynchronous use `slave_connection`. */
export const hasSynchronousReader = (release: string): boolean => release >= "2026.1";

/**
 * Sends a workload's read transactions to the Galera nodes that take no writes. Jobs never get this: `nova-manage db
 * archive_deleted_rows` would write through `slave_connection`.
 *
 * @param groups the service's first configuration file, in which `synchronous_reader: true` opts out
 */
export function readReplicaEnvironment(
  { replicaReads = {} }: Workload,
  { databases }: ServiceDescription,
  surroundings: Surroundings,
  groups: Groups,
): EnvValues[] {
  const port = surroundings.database?.readerPort;
  if (!port) return [];
  const hasOption = hasSynchronousReader(surroundings.release);
  return Object.entries(replicaReads).flatMap(([database, reads]) => {
    const { group } = databaseOption(databases[database]!);
    const configured = groups[group] ?? {};
    const optsOut = isTrue(String(configured.synchronous_reader));
    if (optsOut || (reads === "all" && !hasOption)) return [];
    const options = {
      slave_connection: databaseUrl(database, databases[database]!, surroundings, port),
      // A bit mask. With the lowest bit, a node applies all committed writes before it starts a read.
      mysql_wsrep_sync_wait: Number(configured.mysql_wsrep_sync_wait ?? 0) | 1,
      ...(hasOption ? { synchronous_reader: reads === "asynchronous" } : {}),
    };
    return Object.entries(options).map(([option, value]) => ({
      name: environmentName(group, option),
      value: String(value),
    }));
  });
}
