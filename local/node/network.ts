import { existsSync } from "node:fs";
import { attempt, run } from "../../lib/run";
import { network, type Node } from "./node";

/** While br-ex is down, packets for instances would otherwise leave the machine by its default route. */
const fallbackRoute = ["unreachable", network.external, "metric", "65535"];

/**
 * The addresses of the cluster on a bridge of its own, whose own address is fixed: else it would be that of a port,
 * and change while nodes come and go.
 */
export async function makeBridge(nodes: Node[]): Promise<void> {
  if ((await attempt("ip", ["link", "show", network.bridge])).code !== 0)
    await run("ip", ["link", "add", network.bridge, "address", "02:67:73:00:00:01", "type", "bridge"]);
  await run("ip", ["address", "replace", `${network.machine}/24`, "dev", network.bridge]);
  await run("ip", ["address", "replace", `${network.dns}/32`, "dev", network.bridge]);
  await run("ip", ["link", "set", network.bridge, "up"]);
  await run("ip", ["route", "replace", ...fallbackRoute]);
  // Keeps ClusterIPs off the default route until kube-proxy has its rules. Not `unreachable`: routing precedes DNAT.
  await run("ip", ["route", "replace", network.services, "dev", network.bridge, "metric", "65535"]);
  for (const setting of [
    "net.ipv4.ip_forward=1",
    `fs.inotify.max_user_instances=${1024 * nodes.length}`,
    `fs.inotify.max_user_watches=${524288 * nodes.length}`,
  ])
    await attempt("sysctl", ["-qw", setting]);
  if (nodes.some(({ isolated }) => isolated)) {
    await run("nft", ["-f", "-"], { input: masquerade });
    await makeProviderBridge();
  }
}

async function makeProviderBridge(): Promise<void> {
  const { bridge, machine } = network.provider;
  if (!existsSync(`/sys/class/net/${bridge}`))
    await run("ip", ["link", "add", bridge, "address", "02:67:73:00:01:01", "type", "bridge"]);
  await run("ip", ["address", "replace", machine, "dev", bridge]);
  await run("ip", ["link", "set", bridge, "up"]);
}

/** What isolated nodes and their pods send out of the machine, goes out under its address, as that of the one node does. */
const masquerade = `table ip ${network.bridge}
delete table ip ${network.bridge}
table ip ${network.bridge} {
  chain postrouting {
    type nat hook postrouting priority srcnat
    ip saddr { ${network.nodes}, ${network.pods} } ip daddr != { ${network.nodes}, ${network.pods} } masquerade
  }
}
`;

/** Devices of an Open vSwitch in user space, which outlive it; br-ex is where servers are reached (settings/footprints.ts). */
const ofOpenvswitch = ["ovs-netdev", "br-ex", "br-int", "br-metal", "o-hm0"];

/** Takes away what `makeBridge` made, and the bridges of a node that is the machine itself: its pods' and its servers'. */
export async function removeNetwork(): Promise<void> {
  for (const name of ofOpenvswitch)
    if (existsSync(`/sys/class/net/${name}/tun_flags`)) await attempt("ip", ["link", "delete", name]);
  for (const bridge of [network.podBridge, network.bridge, network.provider.bridge])
    for (const name of [...(await portsOf(bridge)), bridge]) await attempt("ip", ["link", "delete", name]);
  await attempt("ip", ["route", "delete", ...fallbackRoute]);
  await attempt("nft", ["delete", "table", "ip", network.bridge]);
}

/** Others' ends at a bridge, which the kernel would take away some time after their namespaces. */
async function portsOf(bridge: string): Promise<string[]> {
  const lines = (await attempt("ip", ["-o", "link", "show", "master", bridge])).stdout.split("\n");
  return lines.flatMap((line) => /^\d+: ([^@:]+)/.exec(line)?.[1] ?? []);
}
