import type { Workload } from "./description";
import { programs } from "./program";

/** Makes an API log CADF events: scripts/auth_middleware.py. */
export function audited(workload: Workload, service: string, type: string): Workload {
  const { env = [], volumes } = workload;
  return {
    ...workload,
    env: [...env, { name: "AUDITED_SERVICE", value: service }, { name: "AUDITED_TYPE", value: type }],
    volumes: { ...volumes, programs: programs(...(volumes?.programs?.files ?? []), "audit_filter.py") },
  };
}
