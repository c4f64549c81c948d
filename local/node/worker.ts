import { mkdirSync } from "node:fs";
import { totalmem } from "node:os";
import { join } from "node:path";
import { registry } from "../../images/definitions";
import { bin } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { textOf } from "../../lib/text";
import { kubeconfig } from "../kubeconfig";
import { prioritizeRuntime } from "./cgroups";
import { clusterOptions } from "./cluster-options";
import {
  cniConfig,
  containerdConfig,
  kubeletConfig,
  proxyConfig,
  put,
  runtimeSpec,
  runtimeSpecFile,
} from "./configuration";
import { answersKubelets } from "./cri";
import { volumesOf } from "./disk";
import { boot, onNode } from "./namespaces";
import { startNetworkPolicy } from "./network-policy";
import { type Node, processName } from "./node";
import { pki } from "./pki";
import { isSince } from "./pods";
import { goTuning, pidOf, ready, startProcess, stopProcess } from "./process";
import { registryHosts } from "./registry";

/** Starts what is missing of a node, and waits until it takes pods. */
export async function startWorker(node: Node, nodes: Node[]): Promise<void> {
  const file = (name: string, text: string) => put(join(node.folder, name), text);
  const start = (program: string, command: string, args: string[]) =>
    startProcess(processName(node, program), ...onNode(node, command, args), goTuning(node.isolated));
  await boot(node, nodes);
  file("cni/10-genestack.conflist", cniConfig(node));
  file("resolv.conf", "");
  file(`registries/${registry}/hosts.toml`, registryHosts());
  for (const folder of [volumesOf(node), join(node.folder, "kubelet")])
    mkdirSync(folder, { recursive: true });
  put(runtimeSpecFile(node), await runtimeSpec());
  // It reads its configuration at its start only. Containers run on without it.
  const config = containerdConfig(node);
  if (textOf(join(node.folder, "containerd.toml")) !== config)
    await stopProcess(processName(node, "containerd"));
  start("containerd", "containerd", ["--config", file("containerd.toml", config)]);
  await ready(processName(node, "containerd"), 120, () => answersKubelets(node.socket));
  if (node.isolated) prioritizeRuntime(pidOf(processName(node, "containerd"))!, nodes.length);
  const before = pidOf(processName(node, "kubelet")) === undefined ? Date.now() : 0;
  const others = (totalmem() * (nodes.length - 1)) / nodes.length;
  start("kubelet", join(bin, "kubelet"), [
    `--config=${file("kubelet.yaml", kubeletConfig(node, others, clusterOptions().clusterDomain))}`,
    `--kubeconfig=${join(pki, `kubelet-${node.name}.kubeconfig`)}`,
    `--hostname-override=${node.name}`,
    `--node-ip=${node.address}`,
    `--root-dir=${join(node.folder, "kubelet")}`,
    `--cert-dir=${join(node.folder, "kubelet", "pki")}`,
  ]);
  const proxy = file("proxy.yaml", proxyConfig(node));
  start("kube-proxy", join(bin, "kube-proxy"), [`--config=${proxy}`, `--hostname-override=${node.name}`]);
  await ready(processName(node, "kubelet"), 180, () => takesPods(node, before));
  await startNetworkPolicy(node);
}

/** Whether the kubelet has said since then that the node is ready; the API server remembers what it said before. */
async function takesPods({ name }: Node, since: number): Promise<boolean> {
  const template = `jsonpath={.status.conditions[?(@.type=="Ready")]}`;
  const args = ["--kubeconfig", kubeconfig, "get", "node", name, "--output", template];
  const { code, stdout } = await attempt(join(bin, "kubectl"), args);
  if (code !== 0 || !stdout) return false;
  const { status, lastHeartbeatTime } = JSON.parse(stdout) as { status: string; lastHeartbeatTime: string };
  return status === "True" && isSince(lastHeartbeatTime, since);
}
