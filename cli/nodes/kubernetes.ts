import type { KubeObject } from "../../components/chart/object";
import { lvmBackendOf } from "../../components/openstack/cinder/backend-facts";
import { kubectl, list } from "../../lib/kube/client";
import { isReady, ours } from "../../lib/kube/objects";
import { waiter } from "../../lib/wait";

const daemonSetOf = ({ metadata }: KubeObject): string | undefined =>
  (metadata.ownerReferences as Record<string, string>[] | undefined)?.find(({ kind }) => kind === "DaemonSet")
    ?.name;

/** The pods of the cloud's DaemonSets on a node, by DaemonSet. */
export async function agentPods(node: string): Promise<Record<string, KubeObject>> {
  const pods = await list(kubectl, "pods", `--field-selector=spec.nodeName=${node}`, ours);
  return Object.fromEntries(pods.filter(daemonSetOf).map((pod) => [daemonSetOf(pod)!, pod]));
}

/** Cinder's LVM backends on a node. */
export async function lvmBackends(node: string): Promise<string[]> {
  const pods = await list(
    kubectl,
    "pods",
    `--field-selector=spec.nodeName=${node}`,
    "--selector=app.kubernetes.io/name=cinder",
  );
  return pods.flatMap(({ metadata, spec }) => lvmBackendOf(metadata.name, spec) ?? []);
}

export const waitFor = waiter("see docs/operate/node-maintenance.md, and run the command again to continue");

/** @param daemonSets default: all that have a pod on the node */
export const waitUntilReady = (node: string, daemonSets?: string[]): Promise<void> =>
  waitFor(`pods on ${node} to be ready`, async () => {
    const pods = await agentPods(node);
    return (daemonSets ?? Object.keys(pods)).filter(
      (name) => !pods[name] || pods[name].metadata.deletionTimestamp || !isReady(pods[name]),
    );
  });

/** The DaemonSets that an update does not roll, in the order in which they start. */
const updatedOnDelete = ["ovn-ovsdb", "ovn-vswitchd", "nova-libvirt"];

/** Those of them whose pod is older than their template. */
export async function outdated(pods: Record<string, KubeObject>): Promise<string[]> {
  const revisions = (await list(kubectl, "controllerrevisions")).sort((a, b) => b.revision - a.revision);
  const hashOf = (object?: KubeObject): string | undefined =>
    object?.metadata.labels?.["controller-revision-hash"];
  return updatedOnDelete.filter(
    (name) =>
      pods[name] &&
      hashOf(pods[name]) !== hashOf(revisions.find((revision) => daemonSetOf(revision) === name)),
  );
}

export async function replacePod(pod: KubeObject): Promise<void> {
  await kubectl(["delete", "pod", pod.metadata.name, "--ignore-not-found", "--wait=false"]);
  await waitUntilReady(pod.spec.nodeName, [daemonSetOf(pod)!]);
}
