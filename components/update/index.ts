import * as pulumi from "@pulumi/pulumi";
import { deferred } from "../../lib/deferred";
import type { KubeObject } from "../../lib/kube/objects";
import { connectReader } from "../../lib/kube/reader";
import type { Spec } from "../../settings/footprints";
import { failUpdate } from "../chart/fail-update";
import { awaitRollouts } from "../chart/rollout";
import type { Sources } from "../live/run-checks";
import { fixedVolumes } from "../checks/storage";
import { bindCluster, type Target } from "../cluster/bind";
import { awaitDependencies } from "../cluster/dependencies";
import { refuseImpossibleChanges } from "../infrastructure/change-guard";
import { guardDatabasePasswords } from "../infrastructure/password-guard";
import { type Facts, type Live, liveCloud } from "../live/facts";
import { checkUpdate } from "./check";
import { keepJournal } from "./journal";
import { lockForUpdate } from "./lock";
import { revertManualChanges } from "./manual-changes";
import { recordMigrations } from "./record-migrations";
import { awaitRunningJobs } from "./running-jobs";
import { type Handover, handOverNodes, resumeAgents } from "./superseded-agents";
import { rerunSupersededJobs } from "./superseded-jobs";
import { type Objects, reapplyUnrecordedChanges, unrecordedVersion } from "./unrecorded-changes";

/** The cluster as it was before the update. */
type Before = Pick<
  Facts,
  | "nodes"
  | "claims"
  | "storageClasses"
  | "workloads"
  | "daemonSets"
  | "servers"
  | "jobs"
  | "recordedMigrations"
> &
  Handover;

/** What an update does around the resources that a cloud declares. */
export interface Update {
  provider: pulumi.ProviderResource;
  target: Promise<Target>;
  /** Settles when the cloud may be changed. Every resource waits for it, so that a mistake stops the program first. */
  ready: Promise<unknown>;
  /** False only if the cluster is known to have no volume of the cloud. */
  mayHaveData: Promise<boolean>;
  /** They refuse what the final inputs cannot do, and wait for rollouts. */
  guards: pulumi.ResourceTransformation[];
  /** They make up for an earlier update that failed or was killed, and for changes by hand. */
  recoveries: pulumi.ResourceTransformation[];
  /** They write down what the update has done. */
  records: pulumi.ResourceTransformation[];
  /** The cloud calls it once it has declared its components, with the objects of its services. */
  setRendered: (objects: Promise<KubeObject[]>) => void;
}

/** Binds the stack to its cluster, and starts the steps before the first change. */
export function beginUpdate(name: string, spec: Spec, opts: pulumi.ComponentResourceOptions): Update {
  const { provider, target } = bindCluster(name, spec.settings.moveToCluster, opts);
  const rendering = deferred<{ objects: Promise<KubeObject[]> }>();
  const rendered = rendering.promise.then(({ objects }) => objects);
  const ready = Promise.all([prepare(name, spec, target, rendered, opts), rendered])
    .then(([before]) => before)
    .catch(failUpdate);
  // The cloud itself reports a failure.
  const before = ready.catch(() => undefined);
  const objects = Promise.all([target.catch(() => undefined), before]).then(([bound, found]): Objects => ({
    recorded: bound?.recorded ?? [],
    live: found ? [...found.workloads, ...found.daemonSets, ...found.servers] : [],
  }));
  const flags = async (): Promise<string[]> => (await target).flags ?? [];
  const liveObjects = async (): Promise<KubeObject[]> => (await objects).live;
  return {
    provider,
    target,
    ready,
    mayHaveData: before.then((found) => found === undefined || found.claims.length > 0),
    guards: [
      refuseImpossibleChanges(
        () => before.then((found) => (found ? fixedVolumes(found) : {})),
        async (object) => unrecordedVersion(object, await objects),
      ),
      awaitRollouts(flags, liveObjects),
      guardDatabasePasswords(liveObjects),
      handOverNodes(before),
    ],
    recoveries: [
      rerunSupersededJobs(before.then((found) => found?.jobs ?? [])),
      reapplyUnrecordedChanges(objects),
      revertManualChanges(flags),
    ],
    records: [keepJournal(target), recordMigrations(spec.settings, before)],
    setRendered: (objects) => rendering.resolve({ objects }),
  };
}

/** The cluster is read while the charts render. Only the last two steps change it. */
async function prepare(
  name: string,
  spec: Spec,
  target: Promise<Target>,
  rendered: Promise<KubeObject[]>,
  opts: pulumi.ComponentResourceOptions,
): Promise<Before | undefined> {
  const [{ flags = [], isReachable, recorded = [] }, isPrepared] = await Promise.all([
    target,
    awaitDependencies(name, opts),
  ]);
  const live = isReachable ? liveCloud(connectReader(flags)) : undefined;
  const { transformations = [], transforms = [] } = opts;
  const sources: Sources = {
    ...live,
    stack: pulumi.getStack,
    recorded: () => recorded,
    rendered: () => rendered,
    isTransformed: () => transformations.length + transforms.length > 0,
  };
  await checkUpdate(spec, sources, isPrepared);
  if (!live) return undefined;
  // The checks have warned of a cluster that cannot be read.
  if (pulumi.runtime.isDryRun()) return readBefore(live, await rendered).catch(() => undefined);
  const before = await readBefore(live, await rendered);
  await lockForUpdate(flags);
  await recover(before);
  return before;
}

async function readBefore(live: Live, rendered: KubeObject[]): Promise<Before> {
  return {
    kubectl: await live.kubectl(),
    nodes: await live.nodes(),
    claims: await live.claims(),
    storageClasses: await live.storageClasses(),
    workloads: await live.workloads(),
    daemonSets: await live.daemonSets(),
    servers: await live.servers(),
    jobs: await live.jobs(),
    recordedMigrations: await live.recordedMigrations(),
    rendered,
  };
}

/** Deals with what an interrupted update has left running, or stopped. */
async function recover(before: Before): Promise<void> {
  await awaitRunningJobs(before.kubectl);
  await resumeAgents(before);
}
