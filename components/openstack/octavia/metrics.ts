import { type DatabaseMetrics, resourceQueries } from "../../service/metrics";

export const metrics: DatabaseMetrics = {
  columns: { "octavia.load_balancer": ["provisioning_status", "created_at", "updated_at"] },
  queries: resourceQueries({
    kind: "load balancer",
    rows: `SELECT provisioning_status AS status, created_at, updated_at
      FROM octavia.load_balancer WHERE provisioning_status <> 'DELETED'`,
    isFailed: "status = 'ERROR'",
    isPending: "status LIKE 'PENDING%'",
  }),
};
