import { list } from "../../../lib/kube/client";
import { isPulumi, managersOf } from "../../../lib/kube/managed-fields";
import { blockerOf, isReady, type KubeObject, type Pod, referenceTo } from "../../../lib/kube/objects";
import { hasSelectedLabels } from "../../../lib/kube/scheduling";
import { defineCheck, type Finding } from "../../live/check";

export const workloadsReady = defineCheck({
  id: "workloads",
  ensures: "Every workload has all its pods ready",
  needs: ["workloads", "daemonSets", "kubectl"],
  async run({ workloads, daemonSets, kubectl }) {
    const all = [...workloads, ...daemonSets];
    const unready = all.filter((workload) => replicasOf(workload).ready < replicasOf(workload).wanted);
    const namespaces = [...new Set(unready.map(({ metadata }) => metadata.namespace))];
    const pods = await Promise.all(namespaces.map((name) => list(kubectl, "pods", `--namespace=${name}`)));
    return [
      ...all.filter(isStoppedByHand).map(stopped),
      ...unready.map((workload) => notReady(workload, pods.flat())),
    ];
  },
});

function replicasOf({ kind, spec, status = {} }: KubeObject): { ready: number; wanted: number } {
  const [ready = 0, wanted = 0] =
    kind === "DaemonSet"
      ? [status.numberReady, status.desiredNumberScheduled]
      : [status.readyReplicas, spec.replicas];
  return { ready, wanted };
}

/** `kubectl scale` takes the field from Pulumi. */
function isStoppedByHand(workload: KubeObject): boolean {
  const isDeclared = managersOf(workload)
    .filter(isPulumi)
    .some(({ fieldsV1 }) => fieldsV1?.["f:spec"]?.["f:replicas"]);
  return workload.spec.replicas === 0 && !isDeclared;
}

const stopped = (workload: KubeObject): Finding => ({
  what: `${referenceTo(workload)} was scaled to 0 outside the stack`,
  remedy: "run `pulumi up --refresh`",
  blocks: "every update",
});

function notReady(workload: KubeObject, pods: Pod[]): Finding {
  const { ready, wanted } = replicasOf(workload);
  const { namespace } = workload.metadata;
  const pod = pods.find(
    (one) =>
      one.metadata.namespace === namespace &&
      hasSelectedLabels(one.metadata.labels ?? {}, workload.spec.selector) &&
      !isReady(one),
  );
  const what = `${referenceTo(workload)} has ${ready} of ${wanted} pods ready`;
  if (!pod)
    return {
      what,
      remedy: `kubectl describe -n ${namespace} ${referenceTo(workload)}`,
      blocks: "every update",
    };
  const { name } = pod.metadata;
  const blocker = blockerOf(pod);
  const cause = blocker
    ? `${name}: ${[blocker.reason, blocker.message].filter(Boolean).join(": ")}`
    : `${name} on ${pod.spec.nodeName} is ${pod.status?.phase === "Running" ? "not ready" : "starting"}`;
  const hasLog = !blocker || blocker.reason === "CrashLoopBackOff";
  return {
    what: `${what} (${cause})`,
    remedy: `kubectl ${hasLog ? "logs --all-containers" : "describe"} -n ${namespace} pod/${name}`,
    blocks: "every update",
  };
}

/** StatefulSet -> the cluster whose members its pods are. */
const clusters: Record<string, string> = {
  database: "MariaDB",
  "queue-server": "RabbitMQ",
  "ovn-nb": "OVN's northbound database",
  "ovn-sb": "OVN's southbound database",
};

/** A member that is cut off from the majority fails its readiness probe. */
export const quorum = defineCheck({
  id: "quorum",
  ensures: "MariaDB, RabbitMQ and OVN have their quorum",
  needs: ["workloads"],
  run: ({ workloads }) =>
    workloads.flatMap((workload): Finding[] => {
      const name = workload.kind === "StatefulSet" && clusters[workload.metadata.name];
      const { ready, wanted } = replicasOf(workload);
      if (!name || ready > wanted / 2) return [];
      return [
        {
          what: `${name} has no quorum: ${ready} of its ${wanted} members are ready`,
          remedy: "bring back its pods or their nodes; see docs/recover/lost-nodes.md",
          blocks: "every update",
        },
      ];
    }),
});
