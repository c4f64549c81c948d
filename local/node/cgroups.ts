import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { existsSync, mkdirSync, readdirSync, rmdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { messageOf } from "../../lib/error";
import { textOf } from "../../lib/text";
import type { Node } from "./node";
import { kill, sleep } from "./process";

const root = "/sys/fs/cgroup";

/** Whether there is one hierarchy for all controllers, https://docs.kernel.org/admin-guide/cgroup-v2.html. */
const unified = () => existsSync(join(root, "cgroup.controllers"));

/** One in version 2; in version 1 one for each controller, where some have a link as a second name. */
const hierarchies = (): string[] => (unified() ? [root] : foldersIn(root));

/** What the kubelets of this machine's clusters make: in the root, or in the group of an isolated node. */
const ofClusters = /^(kubepods|genestack-\d+)$/;

/** The usual weight would give all pods of a node together as much CPU as its kubelet. */
const podsWeight = 4;

/** Makes the group in which the kubelet of an isolated node makes those of its pods. */
export function makeCgroups({ name }: Node): void {
  if (unified())
    for (const controller of textOf(join(root, "cgroup.controllers")).trim().split(" "))
      write(join(root, "cgroup.subtree_control"), `+${controller}`);
  for (const hierarchy of hierarchies()) {
    const folder = join(hierarchy, name);
    mkdirSync(folder, { recursive: true });
    // In version 1 a new group has no processors and no memory, and so takes no process.
    for (const file of unified() ? [] : ["cpuset.cpus", "cpuset.mems"])
      if (existsSync(join(folder, file))) write(join(folder, file), textOf(join(hierarchy, file)));
    setCpuWeight(folder, podsWeight);
  }
}

const cpuCgroup = (name: string): string => join(root, unified() ? "" : "cpu", name);
const controlPlane = "genestack-control-plane";
const runtimes = "genestack-runtimes";
const clients = "genestack-clients";

/**
 * Gives the control plane precedence over the nodes, as machines of its own would. Otherwise starting pods delay the API
 * server by seconds, and operators lose their leases. Call it after `makeCgroups`, which enables the CPU controller.
 */
export function prioritizeControlPlane(pids: number[]): void {
  prioritize(controlPlane, 32, pids);
}

/**
 * Gives the container runtimes as much CPU as the pods of all nodes. At the default weight, which containerd shares with its
 * shims and every exec probe, an image pull on a busy machine can outlast the timeout of a rollout.
 */
export function prioritizeRuntime(pid: number, nodeCount: number): void {
  prioritize(runtimes, podsWeight * nodeCount, [pid]);
}

/**
 * Gives this process, but not its children, precedence over each node. Clients that measure an outage would otherwise stall
 * for seconds while pods start, especially during `pulumi up`, and count that as the cloud's outage.
 */
export async function withClientPriority<T>(work: () => Promise<T>): Promise<T> {
  const original = ownCpuCgroup();
  const moveBack = (pid?: number): void => write(join(original, "cgroup.procs"), String(pid));
  const onChild = (message: unknown): void => {
    const child = (message as { process: ChildProcess }).process;
    child.once("spawn", () => moveBack(child.pid));
  };
  subscribe("child_process", onChild);
  prioritize(clients, 2 * podsWeight, [process.pid]);
  try {
    return await work();
  } finally {
    moveBack(process.pid);
    unsubscribe("child_process", onChild);
  }
}

function ownCpuCgroup(): string {
  const entry = unified() ? /^0::(.*)$/m : /^\d+:(?:\w+,)*cpu(?:,\w+)*:(.*)$/m;
  return cpuCgroup(entry.exec(textOf("/proc/self/cgroup"))?.[1] ?? "/");
}

function prioritize(cgroup: string, weight: number, pids: number[]): void {
  const folder = cpuCgroup(cgroup);
  mkdirSync(folder, { recursive: true });
  setCpuWeight(folder, weight);
  for (const pid of pids) write(join(folder, "cgroup.procs"), String(pid));
}

/** The weight is a multiple of the default. */
function setCpuWeight(folder: string, multiple: number): void {
  for (const [file, usual] of Object.entries({ "cpu.weight": 100, "cpu.shares": 1024 }))
    if (existsSync(join(folder, file))) write(join(folder, file), String(usual * multiple));
}

/** Groups of pods, deepest first, in every hierarchy: those of all nodes, or of one that is isolated. */
export function podCgroups(node?: Node): string[] {
  const walk = (folder: string): string[] => [...foldersIn(folder).flatMap(walk), folder];
  const isWanted = (name: string) => (node ? name === node.name : ofClusters.test(name));
  return hierarchies()
    .flatMap(foldersIn)
    .filter((folder) => isWanted(basename(folder)))
    .flatMap(walk);
}

/** Processes of pods. */
export const podProcesses = (node?: Node): number[] =>
  podCgroups(node).flatMap((folder) =>
    textOf(join(folder, "cgroup.procs")).split("\n").filter(Boolean).map(Number),
  );

/** Removes the groups of the cluster once their processes are gone, which takes the kernel a moment. */
export async function removeCgroups(): Promise<void> {
  for (let round = 0; round < 20 && podCgroups().length > 0; round++) {
    for (const pid of podProcesses()) kill(pid);
    for (const folder of podCgroups()) remove(folder);
    if (podCgroups().length > 0) await sleep(0.2);
  }
  for (const name of [controlPlane, runtimes, clients]) remove(cpuCgroup(name));
}

/** Folders in a folder, which may be gone. */
function foldersIn(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => join(folder, name));
  } catch {
    return [];
  }
}

/** A kernel that refuses has its reasons; the kubelet says which controller it misses. */
function write(file: string, text: string): void {
  try {
    writeFileSync(file, text);
  } catch (error) {
    console.log(`  ${file}: ${messageOf(error)}`);
  }
}

function remove(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // A process of it is still going.
  }
}
