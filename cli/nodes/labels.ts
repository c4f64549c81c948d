import type { KubeObject } from "../../components/chart/object";
import { canRunOn } from "../../lib/kube/scheduling";

type Labels = Record<string, string>;

interface Term {
  matchExpressions?: { key: string; operator: string; values: string[] }[];
}

/** The keys of each alternative of a workload's node selector that these labels match. */
function matches({ spec }: KubeObject, labels: Labels): string[][] {
  const { nodeSelector = {}, affinity } = spec.template.spec;
  const terms: Term[] = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
    ?.nodeSelectorTerms ?? [{}];
  const always = Object.entries(nodeSelector as Labels).map(([key, value]) => ({ key, values: [value] }));
  return terms
    .map(({ matchExpressions = [] }) => [
      ...always,
      ...matchExpressions.filter(({ operator }) => operator === "In"),
    ])
    .filter((required) => required.every(({ key, values }) => values.includes(labels[key]!)))
    .map((required) => required.map(({ key }) => key));
}

const without = (labels: Labels, keys: string[]): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !keys.includes(key)));

/** Which labels to remove from a node, and which agents would run on it even without them. */
export function planLabels(
  workloads: KubeObject[],
  labels: Labels,
): { keys: string[]; computeStays: boolean; networkStays: boolean } {
  const of = (name: string, some: Labels): string[][] =>
    workloads.filter(({ metadata }) => metadata.name === name).flatMap((workload) => matches(workload, some));
  // The control plane, or the rest of the cluster, may depend on the same labels.
  const shared = workloads
    .filter(({ kind }) => kind !== "DaemonSet")
    .flatMap((workload) => matches(workload, labels).flat());
  const keys = [...new Set([...of("nova-compute", labels), ...of("ovn-vswitchd", labels)].flat())].filter(
    (key) => !shared.includes(key) && !/(^|\.)(kubernetes|k8s)\.io\//.test(key),
  );
  const left = without(labels, keys);
  return {
    keys,
    computeStays: of("nova-compute", left).length > 0,
    networkStays: of("ovn-vswitchd", left).length > 0,
  };
}

/** The DaemonSets whose pods Kubernetes deletes from a node that loses these labels, as NAMESPACE/NAME. */
export function deselectedBy(keys: string[], node: KubeObject, daemonSets: KubeObject[]): string[] {
  const labels = without(node.metadata.labels ?? {}, keys);
  const unlabeled = { ...node, metadata: { ...node.metadata, labels } };
  return daemonSets
    .filter(({ spec: { template } }) => canRunOn(template.spec, node) && !canRunOn(template.spec, unlabeled))
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
}
