import {
  type DatabaseMetrics,
  hasHeartbeat,
  resourceQueries,
  serviceColumns,
  serviceQuery,
} from "../../service/metrics";
import { capacityMetrics } from "./capacity-metrics";

const instanceColumns = ["vm_state", "task_state", "deleted", "created_at", "updated_at"];

const instances = (cell: string): string =>
  `SELECT vm_state AS status, task_state, created_at, updated_at FROM ${cell}.instances WHERE deleted = 0`;

export const metrics = (serviceDownTime?: number): DatabaseMetrics => ({
  columns: {
    "nova.services": [...serviceColumns, "last_seen_up", "forced_down"],
    "nova.instances": instanceColumns,
    "nova_cell0.instances": instanceColumns,
    ...capacityMetrics.columns,
  },
  queries: {
    ...capacityMetrics.queries,
    service_up: serviceQuery(
      "nova.services",
      `forced_down IS NOT TRUE AND ${hasHeartbeat("last_seen_up", serviceDownTime)}`,
    ),
    ...resourceQueries({
      kind: "instance",
      // cell0 has those for which the scheduler found no host.
      rows: `${instances("nova")} UNION ALL ${instances("nova_cell0")}`,
      isFailed: "status = 'error'",
      isPending: "status = 'building' OR task_state IS NOT NULL",
    }),
  },
});
