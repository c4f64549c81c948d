type Metric =
  | "service_up"
  | "resources"
  | "resources_failed"
  | "resources_stuck"
  | "capacity"
  | "capacity_used"
  | "network_ips"
  | "network_ips_used";

/** What monitoring reads from a service's databases. The APIs show the same only to administrators, who can also write. */
export interface DatabaseMetrics {
  /** `database.table` -> the only columns that the exporter may read. They must exist in every supported release. */
  columns: Record<string, string[]>;
  /** Metric, without `openstack_` -> SQL. The column `value` is the sample, and the others are its labels. */
  queries: Partial<Record<Metric, string>>;
}

/** SQL fragments. */
interface Resources {
  /** The label, such as `volume`. */
  kind: string;
  /** A query for the resources that are not deleted, with `status`, `created_at` and `updated_at`. */
  rows: string;
  isFailed: string;
  isPending: string;
}

/** Older failures do not count: only their owners can decide to delete them. */
export function resourceQueries({ kind, rows, isFailed, isPending }: Resources): DatabaseMetrics["queries"] {
  const count = `'${kind}' AS kind, COUNT(*) AS value FROM (${rows}) AS resources`;
  const isRecent = "COALESCE(updated_at, created_at) > UTC_TIMESTAMP() - INTERVAL 1 HOUR";
  return {
    resources: `SELECT status, ${count} GROUP BY status`,
    resources_failed: `SELECT ${count} WHERE (${isFailed}) AND ${isRecent}`,
    resources_stuck: `SELECT ${count} WHERE (${isPending}) AND NOT (${isRecent})`,
  };
}

export const serviceColumns = ["host", "binary", "disabled", "deleted", "created_at"];

/** The state that Nova's and Cinder's service lists show. Nova's APIs have records, but no heartbeat. */
export const serviceQuery = (table: string, isUp: string): string =>
  `SELECT host, \`binary\`, IF(MAX(disabled), 'disabled', 'enabled') AS status, MAX(${isUp}) AS value
  FROM ${table} WHERE deleted = 0 AND \`binary\` NOT RLIKE 'api|metadata' GROUP BY host, \`binary\``;

/** @param seconds the option service_down_time */
export const hasHeartbeat = (column: string, seconds: unknown): string =>
  `COALESCE(${column}, created_at) >= UTC_TIMESTAMP() - INTERVAL ${Number(seconds) || 60} SECOND`;
