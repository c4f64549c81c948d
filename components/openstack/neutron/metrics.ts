import type { DatabaseMetrics } from "../../service/metrics";

/** The IPv4 pools of networks that are shared or external for all projects. Only administrators can create these. */
const byNetwork = (value: string, join = ""): string =>
  `SELECT networks.id AS id, networks.name AS network, ${value} AS value
  FROM neutron.networks
  JOIN neutron.subnets ON subnets.network_id = networks.id AND ip_version = 4
  JOIN neutron.ipallocationpools AS pools ON pools.subnet_id = subnets.id ${join}
  WHERE networks.id IN (SELECT object_id FROM neutron.networkrbacs WHERE target_project = '*')
  GROUP BY networks.id, networks.name`;

export const metrics: DatabaseMetrics = {
  columns: {
    "neutron.networks": ["id", "name"],
    "neutron.networkrbacs": ["object_id", "target_project"],
    "neutron.subnets": ["id", "network_id", "ip_version"],
    "neutron.ipallocationpools": ["subnet_id", "first_ip", "last_ip"],
    "neutron.ipallocations": ["subnet_id", "ip_address"],
  },
  queries: {
    network_ips: byNetwork("SUM(INET_ATON(last_ip) - INET_ATON(first_ip) + 1)"),
    network_ips_used: byNetwork(
      "COUNT(ip_address)",
      `LEFT JOIN neutron.ipallocations AS used ON used.subnet_id = subnets.id
      AND INET_ATON(ip_address) BETWEEN INET_ATON(first_ip) AND INET_ATON(last_ip)`,
    ),
  },
};
