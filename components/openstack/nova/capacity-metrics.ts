import type { DatabaseMetrics } from "../../service/metrics";

/** Not by the trait COMPUTE_STATUS_DISABLED: only a running nova-compute sets it, so a dead node would still count. */
const disabledHosts = `SELECT providers.id FROM placement.resource_providers AS providers
  JOIN nova.compute_nodes AS nodes ON nodes.uuid = providers.uuid AND nodes.deleted = 0
  JOIN nova.services ON services.host = nodes.host AND services.deleted = 0
  WHERE services.\`binary\` = 'nova-compute' AND services.disabled`;

const sumByResource = (amount: string, table: string): string =>
  `SELECT classes.name AS resource, COALESCE(SUM(${amount}), 0) AS value
  FROM placement.resource_classes AS classes
  LEFT JOIN placement.${table} ON resource_class_id = classes.id AND resource_provider_id NOT IN (${disabledHosts})
  WHERE classes.name IN ('VCPU', 'PCPU', 'MEMORY_MB', 'DISK_GB') GROUP BY classes.name`;

export const capacityMetrics: DatabaseMetrics = {
  columns: {
    "placement.resource_classes": ["id", "name"],
    "placement.resource_providers": ["id", "uuid"],
    "nova.compute_nodes": ["uuid", "host", "deleted"],
    "placement.inventories": [
      "resource_provider_id",
      "resource_class_id",
      "total",
      "reserved",
      "allocation_ratio",
    ],
    "placement.allocations": ["resource_provider_id", "resource_class_id", "used"],
  },
  queries: {
    capacity: sumByResource("(total - reserved) * allocation_ratio", "inventories"),
    capacity_used: sumByResource("used", "allocations"),
  },
};
