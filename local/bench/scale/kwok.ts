import { join } from "node:path";
import { buildGo, goModule } from "../../../images/tools/go";
import { kubectl, list } from "../../../lib/kube/client";
import { run } from "../../../lib/run";
import { prioritizeControlPlane } from "../../node/cgroups";
import { pidOf, startProcess, stopProcess } from "../../node/process";
import { batchesOf, waitFor } from "./hosts";

const program = { name: "kwok", module: "local/go/kwok", package: "sigs.k8s.io/kwok/cmd/kwok" };

const stages = [
  "node/fast/node-initialize",
  "node/heartbeat-with-lease/node-heartbeat-with-lease",
  "pod/fast/pod-ready",
  "pod/fast/pod-delete",
];

/** Keeps everything but node agents off the simulated nodes. */
export const taint = { key: "simulated", effect: "NoSchedule" };

/** kwok acts as the kubelet of the simulated nodes: it renews their leases, and reports their pods as ready. */
export async function startKwok(): Promise<void> {
  const source = await goModule(program.module, "sigs.k8s.io/kwok");
  startProcess(program.name, await buildGo(program), [
    `--kubeconfig=${process.env.KUBECONFIG}`,
    "--manage-nodes-with-label-selector=simulated=true",
    "--node-lease-duration-seconds=40",
    // Addresses that are never routed.
    "--cidr=198.18.0.1/16",
    ...stages.map((stage) => `--config=${join(source, "kustomize/stage", stage)}.yaml`),
  ]);
  // Once a node has missed its lease, kwok does not make its pods ready again.
  prioritizeControlPlane([pidOf(program.name)!]);
}

export const stopKwok = (): Promise<void> => stopProcess(program.name);

/** With their pods, which Kubernetes would collect slowly. */
export async function removeNodes(): Promise<void> {
  await kubectl(["delete", "--raw=/api/v1/nodes?labelSelector=simulated"]);
  const elsewhere = (await list(kubectl, "nodes")).map(({ metadata }) => `spec.nodeName!=${metadata.name}`);
  const query = `gracePeriodSeconds=0&fieldSelector=${elsewhere.join()}`;
  await kubectl(["delete", `--raw=/api/v1/namespaces/openstack/pods?${query}`]);
}

export async function addNodes(names: string[]): Promise<void> {
  for (const batch of batchesOf(names)) {
    await createNodes(batch);
    const { length } = await list(kubectl, "nodes", "--selector=simulated");
    await waitFor("the DaemonSets", async () =>
      (await list(kubectl, "daemonsets", "--field-selector=metadata.name!=nova-compute"))
        .filter(
          ({ status }) => (status?.numberReady ?? 0) < Math.max(length, status?.desiredNumberScheduled ?? 0),
        )
        .map(({ metadata }) => metadata.name),
    );
  }
}

async function createNodes(names: string[]): Promise<void> {
  const resources = { cpu: "64", memory: "512Gi", pods: "110" };
  const items = names.map((name) => ({
    apiVersion: "v1",
    kind: "Node",
    metadata: {
      name,
      labels: { simulated: "true", "kubernetes.io/hostname": name, "kubernetes.io/os": "linux" },
    },
    spec: { taints: [taint] },
    status: { capacity: resources, allocatable: resources },
  }));
  await run("kubectl", ["create", "--filename=-"], {
    input: JSON.stringify({ apiVersion: "v1", kind: "List", items }),
  });
}
