import type { Workload } from "./description";
import { PROGRAMS, programs } from "./program";

/** Makes an API that validates tokens log CADF events: scripts/sitecustomize.py. */
export function audited(workload: Workload, service: string, type: string): Workload {
  const { env = [], volumes } = workload;
  const hasPath = env.some(({ name }) => name === "PYTHONPATH");
  return {
    ...workload,
    env: [
      ...env,
      ...(hasPath ? [] : [{ name: "PYTHONPATH", value: PROGRAMS }]),
      { name: "AUDITED_SERVICE", value: service },
      { name: "AUDITED_TYPE", value: type },
    ],
    volumes: { ...volumes, programs: programs(...(volumes?.programs?.files ?? []), "sitecustomize.py") },
  };
}
