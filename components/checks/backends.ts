import { messageOf } from "../../lib/error";
import { type Kubectl, list } from "../../lib/kube/client";
import { type KubeObject, referenceTo } from "../../lib/kube/objects";
import { shellQuote } from "../../lib/shell";
import type { Spec } from "../../settings/footprints";
import { installedServices } from "../../settings/services";
import { WORKLOADS } from "../chart/object";
import {
  ABANDON,
  type BackendFacts,
  type EnabledBackend,
  mountedFiles,
  type MountedFiles,
  type ServiceBackends,
} from "../service/backend-facts";
import { queryIn } from "../service/query";
import { defineCheck, type Finding } from "../live/check";

/**
 * Backends that an update would remove or replace while they are in use. It compares the running configuration
 * with the rendered one, so that options and patches count too.
 */
export async function backendFindings(
  service: string,
  { workload, kinds }: ServiceBackends,
  rendered: KubeObject[],
  kubectl: Kubectl,
): Promise<Finding[]> {
  const selector = `--selector=app.kubernetes.io/name=${service}`;
  const running = await list(kubectl, "deployments,statefulsets,configmaps", selector);
  const owner = workloadIn(running, `${service}-${workload}`);
  if (!owner) return [];
  const target = referenceTo(owner);
  const abandoned = owner.metadata.annotations?.[ABANDON]?.split(",") ?? [];
  const current = mountedFiles(running, owner.spec.template.spec);
  const next = mountedFiles(rendered, workloadIn(rendered, owner.metadata.name)?.spec.template.spec);
  const removed = kinds.flatMap((facts) => removedBackends(facts, current, next));
  const candidates = removed
    .filter(({ partOf }) => !removed.some(({ name }) => name === partOf))
    .filter(({ name }) => !abandoned.includes(name));
  const query = (sql: string): Promise<string[][]> => queryIn(kubectl, target, workload, sql);
  const inUse = (await Promise.all(kinds.map((facts) => usedBackends(candidates, facts, query)))).flat();

  const names = shellQuote([...abandoned, ...inUse.map(({ name }) => name)].join());
  return inUse.map(({ name, facts, content }) => ({
    what: `the update removes or replaces ${service}'s ${facts.noun} ${name}, ${content}`,
    remedy:
      `keep it (see genestack:${service}.${facts.setting}), or move or delete its ${facts.resources} first. ` +
      `To abandon them, run this, and remove the annotation after the update: kubectl annotate --overwrite -n openstack ${target} ${ABANDON}=${names}`,
    blocks: "every update",
  }));
}

interface Removed extends EnabledBackend {
  facts: BackendFacts;
}

function removedBackends(facts: BackendFacts, current: MountedFiles, next: MountedFiles): Removed[] {
  const { enabled, succeeds = (one, other) => one.name === other.name } = facts;
  const remaining = enabled(next);
  return enabled(current)
    .filter((backend) => !remaining.some((other) => succeeds(backend, other)))
    .map((backend) => ({ ...backend, facts }));
}

/** The backends of one kind that are not known to be empty, with what they have. */
async function usedBackends(
  backends: Removed[],
  facts: BackendFacts,
  query: (sql: string) => Promise<string[][]>,
): Promise<{ name: string; facts: BackendFacts; content: string }[]> {
  const names = new Set(backends.filter((backend) => backend.facts === facts).map(({ name }) => name));
  if (names.size === 0) return [];
  try {
    const rows = await query(facts.usage);
    return rows
      .filter(([name]) => names.has(name!))
      .map(([name, count]) => ({
        name: name!,
        facts,
        content: `which still has ${facts.resources} (${count})`,
      }));
  } catch (error) {
    const content = `whose ${facts.resources} cannot be counted (${messageOf(error).split("\n")[0]})`;
    return [...names].map((name) => ({ name, facts, content }));
  }
}

const workloadIn = (objects: KubeObject[], name: string): KubeObject | undefined =>
  objects.find(({ kind, metadata }) => WORKLOADS.has(kind) && metadata.name === name);

export const backends = defineCheck({
  id: "backends",
  ensures: "The update removes no store, backend or network type that is in use",
  guardsData: true,
  needs: ["rendered", "kubectl"],
  run: async ({ rendered, kubectl }, { settings }: Spec) => {
    const findings = installedServices(settings).map(({ name, backends }) =>
      backends ? backendFindings(name, backends, rendered, kubectl) : [],
    );
    return (await Promise.all(findings)).flat();
  },
});
