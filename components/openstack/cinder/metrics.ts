import {
  type DatabaseMetrics,
  hasHeartbeat,
  resourceQueries,
  serviceColumns,
  serviceQuery,
} from "../../service/metrics";

export const metrics = (serviceDownTime?: number): DatabaseMetrics => ({
  columns: {
    "cinder.services": [...serviceColumns, "updated_at"],
    "cinder.volumes": ["status", "deleted", "created_at", "updated_at"],
  },
  queries: {
    service_up: serviceQuery("cinder.services", hasHeartbeat("updated_at", serviceDownTime)),
    ...resourceQueries({
      kind: "volume",
      rows: "SELECT status, created_at, updated_at FROM cinder.volumes WHERE deleted = 0",
      isFailed: "status LIKE 'error%'",
      // Not those that copy data, which can take hours, nor `reserved`, as the volumes of shelved instances are.
      isPending: "status IN ('creating', 'attaching', 'detaching', 'extending', 'deleting')",
    }),
  },
});
