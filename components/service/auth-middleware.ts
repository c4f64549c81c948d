import type { Workload } from "./description";
import { PROGRAMS, programs } from "./program";
import type { EnvValues } from "./values";

/** Makes an API retry its own Keystone login: scripts/sitecustomize.py. */
export function withPatchedMiddleware(workload: Workload): Workload {
  const hasPath = workload.env?.some(({ name }) => name === "PYTHONPATH");
  return withScript(workload, "sitecustomize.py", hasPath ? [] : [{ name: "PYTHONPATH", value: PROGRAMS }]);
}

/** Makes an API with the patched middleware log CADF events. */
export const audited = (workload: Workload, service: string, type: string): Workload =>
  withScript(workload, "audit_filter.py", [
    { name: "AUDITED_SERVICE", value: service },
    { name: "AUDITED_TYPE", value: type },
  ]);

function withScript(workload: Workload, script: string, variables: EnvValues[]): Workload {
  const { env = [], volumes } = workload;
  return {
    ...workload,
    env: [...env, ...variables],
    volumes: { ...volumes, programs: programs(...(volumes?.programs?.files ?? []), script) },
  };
}
