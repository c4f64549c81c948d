import type { DatabaseMetrics } from "../../service/metrics";

const disabledHosts = `SELECT resource_provider_id FROM placement.resource_provider_traits
  JOIN placement.traits ON traits.id = trait_id WHERE traits.name = 'COMPUTE_STATUS_DISABLED'`;

const sumByResource = (amount: string, table: string): string =>
  `SELECT classes.name AS resource, COALESCE(SUM(${amount}), 0) AS value
  FROM placement.resource_classes AS classes
  LEFT JOIN placement.${table} ON resource_class_id = classes.id AND resource_provider_id NOT IN (${disabledHosts})
  WHERE classes.name IN ('VCPU', 'PCPU', 'MEMORY_MB', 'DISK_GB') GROUP BY classes.name`;

export const metrics: DatabaseMetrics = {
  columns: {
    "placement.resource_classes": ["id", "name"],
    "placement.traits": ["id", "name"],
    "placement.resource_provider_traits": ["resource_provider_id", "trait_id"],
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
