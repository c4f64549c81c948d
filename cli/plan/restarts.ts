import { isDeepStrictEqual } from "node:util";
import { type KubeObject, podTemplate, WORKLOADS } from "../../components/chart/object";
import { type Change, serviceOf } from "./changes";

export interface Restart {
  service: string;
  workload: string;
  /** Whether nothing else does its work meanwhile. */
  alone: boolean;
  /** What clients notice. */
  effect: string;
  /** For how long at most, as far as drills have measured it: docs/reference/measurements.md. */
  seconds?: number;
}

type Interruption = Pick<Restart, "effect" | "seconds">;

/** By what restarts, where it is the only one of its kind and where there are several. */
const interruptions: Record<string, { alone: Interruption; several: Interruption }> = {
  MariaDB: {
    alone: { effect: "requests to all services wait or fail", seconds: 60 },
    several: { effect: "writes wait", seconds: 10 },
  },
  RabbitmqCluster: {
    alone: { effect: "RPC calls wait or fail", seconds: 60 },
    several: { effect: "messages wait", seconds: 10 },
  },
  memcached: {
    alone: { effect: "Horizon users must log in again" },
    several: { effect: "Horizon users must log in again" },
  },
  program: {
    alone: { effect: "its tasks wait", seconds: 30 },
    several: { effect: "no request fails" },
  },
};

export function restartIn({ before, after }: Required<Change>): Restart[] {
  const { kind, metadata, spec } = after;
  const isServer = kind === "MariaDB" || kind === "RabbitmqCluster";
  // Pods of some go on as they are until someone deletes them.
  if (!isServer && (!WORKLOADS.has(kind) || spec.updateStrategy?.type === "OnDelete")) return [];
  const pods = isServer ? serverTemplate : podTemplate;
  if (isDeepStrictEqual(pods(before), pods(after))) return [];
  const { labels = {} } = metadata;
  const workload = isServer ? "servers" : (labels["app.kubernetes.io/component"] ?? metadata.name);
  const alone = isAlone(after);
  const known =
    interruptions[kind] ?? interruptions[labels["app.kubernetes.io/name"] ?? ""] ?? interruptions.program!;
  return [{ service: serviceOf(after), workload, alone, ...(alone ? known.alone : known.several) }];
}

/** The new pod of a Deployment is there before the old one goes. An agent is the only one of its node. */
const isAlone = ({ kind, spec }: KubeObject): boolean =>
  kind === "Deployment" ? spec.strategy?.type === "Recreate" : kind === "DaemonSet" || spec.replicas === 1;

/** Fields that the operators apply to servers that run. */
const withoutRestart =
  /^(replicas|storage|persistence|podDisruptionBudget|(primary|secondary)Service|service)$/;

const serverTemplate = ({ spec }: KubeObject): object =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => !withoutRestart.test(field)));
