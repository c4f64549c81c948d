import type { apps, batch, coordination, core } from "@pulumi/kubernetes/types/output";
import { isPulumi, managersOf } from "./managed-fields";

export interface ObjectMetadata {
  name: string;
  namespace?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- charts may render any field
  [field: string]: any;
}

/** A Kubernetes object of any kind. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMetadata;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- charts may render any field
  [field: string]: any;
}

/** An object as the API server returns it. The provider's types, which cost nothing at run time, mark no field as optional. */
type Stored<Type extends { spec: object; status?: object }> = {
  apiVersion: string;
  kind: string;
  metadata: ObjectMetadata;
  spec: Type["spec"];
  status?: Partial<Type["status"]>;
};

export type Pod = Stored<core.v1.Pod>;
export type Job = Stored<batch.v1.Job>;
export type CronJob = Stored<batch.v1.CronJob>;
export type Lease = Stored<coordination.v1.Lease>;
export type DaemonSet = Stored<apps.v1.DaemonSet>;
export type PodSpec = core.v1.PodSpec;
export type Container = core.v1.Container;

interface Typed {
  pods: Pod;
  jobs: Job;
  cronjobs: CronJob;
  leases: Lease;
  daemonsets: DaemonSet;
}

/** The type of the objects that kubectl knows by this name. */
export type Kinds<Name extends string> = Name extends keyof Typed ? Typed[Name] : KubeObject;

/** Selects the objects of the cloud's charts. */
export const ours = "--selector=app.kubernetes.io/part-of=genestack";

export const oursWith = (components: string[]): string =>
  `${ours},app.kubernetes.io/component in (${components.join()})`;

type Labelled = Pick<KubeObject, "metadata">;

export const isOurs = ({ metadata }: Labelled): boolean =>
  metadata.labels?.["app.kubernetes.io/part-of"] === "genestack";

export const serviceOf = ({ metadata }: Labelled): string | undefined =>
  metadata.labels?.["app.kubernetes.io/name"];

/** Also the name of a pod's main container. */
export const componentOf = ({ metadata }: Labelled): string | undefined =>
  metadata.labels?.["app.kubernetes.io/component"];

/** As kubectl takes it: `deployment/glance-api`. */
export const referenceTo = ({ kind, metadata }: KubeObject): string =>
  `${kind.toLowerCase()}/${metadata.name}`;

interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
}

export const conditionOf = ({ status }: Partial<KubeObject>, type: string): Condition | undefined =>
  ((status?.conditions ?? []) as Condition[]).find((condition) => condition.type === type);

export const isReady = (object: Partial<KubeObject>): boolean =>
  conditionOf(object, "Ready")?.status === "True";

/** False for an object that has not reported its readiness yet. */
export const isDown = (object: Partial<KubeObject>): boolean =>
  conditionOf(object, "Ready") !== undefined && !isReady(object);

/** Undefined until the Job has ended. */
export const outcomeOf = (job: KubeObject): "Complete" | "Failed" | undefined =>
  (["Complete", "Failed"] as const).find((type) => conditionOf(job, type)?.status === "True");

const lastingReasons = /^Unschedulable$|BackOff|Error|Invalid/;

/** Why a pod or one of its containers does not start. Kubernetes would keep trying without a time limit. */
export function blockerOf({ status }: Pod): { reason: string; message?: string } | undefined {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const waiting = containers.flatMap(({ state }) => state?.waiting ?? []);
  return [...(status?.conditions ?? []), ...waiting].find(({ reason }) => lastingReasons.test(reason));
}

/** When Pulumi last changed the object. Autoscalers, operators and kubectl raise its generation too, but as other field managers. */
export function lastApplied(object: KubeObject): string | undefined {
  return managersOf(object)
    .filter(isPulumi)
    .map(({ time }) => time)
    .sort()
    .at(-1);
}

/** At most three names, so that a finding about 200 nodes stays one line. */
export const firstOf = (names: string[]): string =>
  names.slice(0, 3).join(", ") + (names.length > 3 ? ` and ${names.length - 3} more` : "");

export const firstNames = (objects: Labelled[]): string =>
  firstOf(objects.map(({ metadata }) => metadata.name));
