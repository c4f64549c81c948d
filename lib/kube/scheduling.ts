import { isDown, type KubeObject } from "./objects";

/* The scheduler's rules for labels and taints: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/ */

export type Labels = Record<string, string>;

export interface Taint {
  key: string;
  value?: string;
  effect: string;
}

export interface Toleration {
  key?: string;
  operator?: string;
  value?: string;
  effect?: string;
}

export const hasLabels = ({ metadata: { labels = {} } }: KubeObject, wanted: Labels): boolean =>
  Object.entries(wanted).every(([key, value]) => labels[key] === value);

/** Kubernetes sets these for a node's condition, and Cilium or a CSI driver while its agent is not ready. They remove them again. */
const isTemporary = ({ key }: Taint): boolean =>
  /^node\.(cloudprovider\.)?kubernetes\.io\/|\/agent-not-ready$/.test(key);

const tolerates = ({ key, operator, value = "", effect }: Toleration, taint: Taint): boolean =>
  (!effect || effect === taint.effect) &&
  (!key || key === taint.key) &&
  (operator === "Exists" || value === (taint.value ?? ""));

const untolerated = ({ spec }: KubeObject, tolerations: Toleration[]): Taint[] =>
  ((spec?.taints ?? []) as Taint[]).filter(
    (taint) => taint.effect !== "PreferNoSchedule" && !tolerations.some((one) => tolerates(one, taint)),
  );

/** Taints that keep such pods off a node until somebody removes or tolerates them. */
export const lastingTaints = (node: KubeObject, tolerations: Toleration[]): Taint[] =>
  untolerated(node, tolerations).filter((taint) => !isTemporary(taint));

interface Requirement {
  key: string;
  operator: string;
  values?: string[];
}

interface NodeSelector {
  nodeSelectorTerms: { matchExpressions?: Requirement[]; matchFields?: Requirement[] }[];
}

function meets({ key, operator, values = [] }: Requirement, labels: Labels = {}): boolean {
  const value = labels[key];
  const isListed = value !== undefined && values.includes(value);
  const results: Record<string, boolean> = {
    In: isListed,
    NotIn: !isListed,
    Exists: value !== undefined,
    DoesNotExist: value === undefined,
    Gt: Number(value) > Number(values[0]),
    Lt: Number(value) < Number(values[0]),
  };
  return results[operator] ?? false;
}

export interface LabelSelector {
  matchLabels?: Labels;
  matchExpressions?: Requirement[];
}

export const hasSelectedLabels = (
  labels: Labels,
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
): boolean =>
  Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
  matchExpressions.every((one) => meets(one, labels));

/** The required node affinity of a pod or volume. An empty term matches no node. */
export const hasAffinity = ({ metadata }: KubeObject, selector?: NodeSelector): boolean =>
  selector?.nodeSelectorTerms.some(({ matchExpressions, matchFields }) => {
    const results = [
      ...(matchExpressions ?? []).map((one) => meets(one, metadata.labels)),
      ...(matchFields ?? []).map((one) => meets(one, { "metadata.name": metadata.name })),
    ];
    return results.length > 0 && results.every(Boolean);
  }) ?? true;

/** Whether a pod's spec selects a node, apart from the node's current condition. */
export const canRunOn = (
  { nodeSelector, affinity, tolerations }: KubeObject["spec"],
  node: KubeObject,
): boolean =>
  hasLabels(node, nodeSelector ?? {}) &&
  hasAffinity(node, affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution) &&
  lastingTaints(node, tolerations ?? []).length === 0;

/** Why a node takes no new pods at the moment, such as `cordoned`; undefined where it does. */
export function temporaryObstacle(node: KubeObject, tolerations: Toleration[]): string | undefined {
  if (node.spec?.unschedulable) return "cordoned";
  if (isDown(node)) return "not ready";
  const taint = untolerated(node, tolerations).find(isTemporary);
  return taint && `tainted ${taintText(taint)}`;
}

/** As `kubectl taint` takes it. */
export const taintText = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ""}:${effect}`;

export const labelTexts = (labels: Labels): string[] =>
  Object.entries(labels).map(([key, value]) => `${key}=${value}`);
