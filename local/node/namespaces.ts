import { existsSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { UserError } from "../../lib/error";
import { bin } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { makeCgroups, podProcesses } from "./cgroups";
import { clusterOptions } from "./cluster-options";
import { network, type Node } from "./node";
import { kill, pidOf, processesOf, ready, sleep, startProcess } from "./process";

/*
 * An isolated node is a process that holds namespaces: of network, mounts and host name. What runs on the node is
 * started in them. When it is ended all goes that a machine loses without power: interfaces, rules, mounts.
 */

/**
 * Folders that programs of a machine have for themselves, and that pods of a node therefore share: each node has its
 * own. Those below /run are empty after each start. `/dev`, `/lib/modules`, `/run/udev` and `/sys/fs/cgroup` are the
 * machine's.
 */
export const ownFolders = [
  "/etc/iscsi",
  "/etc/libvirt",
  "/run/containerd",
  "/run/libvirt",
  "/run/lock",
  "/run/netns",
  "/run/openvswitch",
  "/var/lib/cni",
  "/var/lib/iscsi",
  "/var/lib/kubelet",
  "/var/lib/libvirt",
  "/var/lib/nova",
  "/var/lib/openvswitch",
  "/var/log/containers",
  "/var/log/libvirt",
];

/** The machine's end of a node's link to the provider network. */
const providerPort = ({ name }: Node): string => `${name}-ex`;

const isInEtc = (folder: string): boolean => folder.startsWith("/etc/");

/** Makes /etc read-only in the current mount namespace only. */
export const readOnlyEtcScript = [
  // Empty mount points of earlier clusters would let a hostPath volume succeed that fails on Talos.
  `rmdir ${ownFolders.filter(isInEtc).join(" ")} 2>/dev/null || true`,
  // Recursive: in a container, /etc/hosts is a mount of its own.
  "mount --rbind /etc /etc",
  `for target in $(awk '$5 ~ "^/etc(/|$)" { print $5 }' /proc/self/mountinfo); do`,
  `  mount -o remount,bind,ro "$target"`,
  "done",
];

/**
 * What the first process of a node does before it becomes the one that holds the namespaces. Arguments: folder of the
 * node, a process in the machine's network, the executable to become.
 */
export const bootScript = (node: Node, nodes: Node[], readOnlyEtc = false): string =>
  [
    // The node sees what is mounted on the machine, and the machine nothing of what is on the node; pods share.
    "mount --make-rshared /",
    `rm -rf "$1/containerd/state" "$1/cni-addresses" "$1/own/run"`,
    `for folder in ${ownFolders.filter((folder) => !(readOnlyEtc && isInEtc(folder))).join(" ")}; do`,
    `  mkdir -p "$folder" "$1/own$folder"`,
    `  mount --bind "$1/own$folder" "$folder"`,
    "done",
    ...(readOnlyEtc ? readOnlyEtcScript : []),
    `hostname ${node.name}`,
    `ip link add eth0 type veth peer name ${node.name} netns "$2"`,
    `ip link add ${network.provider.interface} up type veth peer name ${providerPort(node)} netns "$2"`,
    "ip link set lo up",
    `ip address add ${node.address}/24 dev eth0`,
    "ip link set eth0 up",
    `ip route add default via ${network.machine}`,
    ...nodes
      .filter(({ name }) => name !== node.name)
      .map(({ pods, address }) => `ip route add ${pods} via ${address}`),
    "sysctl -qw net.ipv4.ip_forward=1",
    // Without it, answers of a pod to one of the same node would not pass kube-proxy's rules; not every kernel has it.
    "sysctl -qw net.bridge.bridge-nf-call-iptables=1 || true",
    `exec "$3" "$1/"`,
  ].join("\n");

/** Makes an isolated node's namespaces, unless they are there, and connects it. Of the other kind it has nothing to do. */
export async function boot(node: Node, nodes: Node[]): Promise<void> {
  if (!node.isolated) return;
  if (pidOf(node.name) === undefined) {
    await cutPower(node);
    makeCgroups(node);
    const namespaces = ["--net", "--mount", "--uts", "--propagation", "slave"];
    const script = ["sh", "-euc", bootScript(node, nodes, clusterOptions().readOnlyEtc), node.name];
    const args = [node.folder, String(process.pid), join(bin, "pause")];
    startProcess(node.name, "unshare", [...namespaces, ...script, ...args]);
    await ready(node.name, 30, async () => executableOf(pidOf(node.name)!) === "pause");
    await run("ip", ["link", "set", providerPort(node), "master", network.provider.bridge, "up"]);
  }
  await connect(node);
}

const executableOf = (pid: number) => basename(readlinkSync(`/proc/${pid}/exe`));

/** Puts an isolated node's cable into the bridge. */
export async function connect({ name, pods, address }: Node): Promise<void> {
  await run("ip", ["link", "set", name, "master", network.bridge, "up"]);
  // A NodePort on the machine's address can DNAT a connection back to the node that it came from.
  await run("ip", ["link", "set", name, "type", "bridge_slave", "hairpin", "on"]);
  await run("ip", ["route", "replace", pods, "via", address]);
}

export async function disconnect({ name }: Node): Promise<void> {
  await run("ip", ["link", "set", name, "down"]);
}

/** Whether an isolated node that runs is disconnected. */
export function isDisconnected({ name }: Node): boolean {
  const flags = `/sys/class/net/${name}/flags`;
  // IFF_UP: netdevice(7).
  return existsSync(flags) && (Number(readFileSync(flags, "utf8")) & 1) === 0;
}

/** A command as it is run on a node. `ip netns exec` would not do: it gives each command mounts of its own. */
export function onNode(node: Node, command: string, args: string[]): [command: string, args: string[]] {
  if (!node.isolated) return [command, args];
  const pid = pidOf(node.name);
  if (pid === undefined) throw new UserError(`${node.name} is not running`, { remedy: "make up" });
  return ["nsenter", ["--target", String(pid), "--net", "--mount", "--uts", command, ...args]];
}

/**
 * Ends an isolated node as a power cut does: first its cable, so that nobody is told, then all that runs on it, with
 * no time to end well. Its data stays.
 */
export async function cutPower(node: Node): Promise<void> {
  await attempt("ip", ["link", "set", node.name, "down"]);
  const running = () => [...processesOf(node.folder), ...podProcesses(node)];
  const end = Date.now() + 20_000;
  while (running().length > 0) {
    if (Date.now() > end)
      throw new UserError(`processes of ${node.name} do not terminate`, { why: running().join(", ") });
    running().forEach(kill);
    await sleep(0.1);
  }
  // The kernel does it by itself, but takes its time, and the next start needs the name.
  for (const link of [node.name, providerPort(node)]) await attempt("ip", ["link", "delete", link]);
  rmSync(node.socket, { force: true });
}
