import type { KubeObject } from "../../components/chart/object";
import { lostNodes, lostNodesRemedy } from "../../components/checks/lost-nodes";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { isDown } from "../../lib/kube/objects";
import { listPods } from "../orphans/pods";
import { statefulSelector } from "./direct";

/** After it has replaced the data, a restore must reach every memcached, and finish the rollouts of stateful workloads. */
export async function refuseLostNodes(services?: string[]): Promise<void> {
  const pods = await listPods();
  const unready = pods.filter(isDown);
  if (unready.length === 0) return;
  const lost = new Set(lostNodes(await list(kubectl, "nodes")).map(({ metadata }) => metadata.name));
  const stranded = unready.filter(({ spec }) => lost.has(spec.nodeName));
  if (stranded.length === 0) return;
  const workloads = await list(
    kubectl,
    "daemonsets,statefulsets",
    `--selector=${statefulSelector(services)}`,
  );
  const blocking = [
    ...stranded.filter(({ metadata }) => metadata.labels?.["app.kubernetes.io/name"] === "memcached"),
    ...workloads.flatMap((workload) => podsThatStall(workload, stranded)),
  ];
  if (blocking.length === 0) return;
  const nodes = [...new Set(blocking.map(({ spec }) => spec.nodeName as string))].sort();
  throw new UserError(`the data cannot be restored while these nodes are not ready: ${nodes.join(", ")}`, {
    why: `the restore would wait for their pods, such as ${blocking[0]!.metadata.name}`,
    remedy: lostNodesRemedy,
  });
}

/** A StatefulSet's rollout stops at the first such pod, and a DaemonSet's once they use up its maxUnavailable. */
function podsThatStall({ kind, metadata, spec, status }: KubeObject, stranded: KubeObject[]): KubeObject[] {
  const own = stranded.filter((pod) => pod.metadata.ownerReferences?.[0]?.uid === metadata.uid);
  if (kind === "StatefulSet") return own;
  const limit: string | number = spec.updateStrategy.rollingUpdate.maxUnavailable;
  const allowed =
    typeof limit === "number" ? limit : Math.ceil((parseInt(limit) * status.desiredNumberScheduled) / 100);
  return own.length >= allowed ? own : [];
}
