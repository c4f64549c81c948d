import { existsSync } from "node:fs";
import { connect } from "node:net";
import { totalmem } from "node:os";
import { buildProblems, freeDisk, type Problem, refuseMachine } from "../images/machine";
import { cache, project } from "../lib/paths";
import { attempt } from "../lib/run";
import { clusterIsThere } from "./node";
import { network, type Node } from "./node/node";
import { otherCheckout } from "./node/owner";
import { toolsAreBuilt } from "./tools";

const gibibyte = 2 ** 30;

/**
 * Refuses a machine that cannot build the tools, or carry the local cluster's nodes where there are to be some, before
 * anything is changed; says all reasons at once.
 */
export async function preflight(nodes: Node[]): Promise<void> {
  refuseMachine([
    ...(await buildProblems(toolsAreBuilt())),
    ...room(nodes),
    ...(nodes.length > 0 ? forNodes(nodes) : []),
    ...(nodes.length > 0 && !clusterIsThere() && !otherCheckout() ? await addresses() : []),
  ]);
}

function forNodes(nodes: Node[]): Problem[] {
  const problems: Problem[] = [];
  if (process.getuid?.() !== 0)
    problems.push({ what: "you are not root", remedy: "use sudo, or a root shell" });
  const other = otherCheckout();
  if (other)
    problems.push({
      what: `the cluster of another checkout is running: ${other}`,
      remedy: `make -C ${other} down`,
    });
  // A further node is a kubelet, a kube-proxy and a containerd more, and a pod more of every DaemonSet.
  const needed = 6 + (nodes.length - 1) / 2;
  if (totalmem() < (needed - 0.5) * gibibyte)
    problems.push({
      what: `the machine has ${(totalmem() / gibibyte).toFixed(1)} GiB of memory`,
      remedy: `${needed} GiB are needed`,
    });
  return problems;
}

/**
 * Free disk: for a first run most of it goes to the caches, afterwards it is for the cluster. Each further node has all
 * images.
 */
function room(nodes: Node[]): Problem[] {
  const first = !existsSync(cache);
  const further = nodes.slice(1).filter(({ folder }) => !existsSync(folder)).length;
  return freeDisk(project, (first ? 14 : 4) + 5 * further);
}

async function addresses(): Promise<Problem[]> {
  const problems: Problem[] = [];
  const links = (await attempt("ip", ["-o", "-4", "address"]).catch(() => undefined))?.stdout ?? "";
  for (const line of links.split("\n"))
    if (line.includes(" 172.30.0.") && !line.includes(network.bridge))
      problems.push({
        what: `${network.nodes} is in use by interface ${line.split(/\s+/)[1]}`,
        remedy: "take that interface down",
      });
  for (const [port, user] of [
    [12379, "etcd"],
    [12380, "etcd"],
    [10256, "kube-proxy"],
    [10257, "kube-controller-manager"],
    [10259, "kube-scheduler"],
    [18080, "CoreDNS"],
  ] as const)
    if (await answers(port))
      problems.push({
        what: `port ${port} (${user}) is taken`,
        remedy: `stop the process that listens on it: ss -tlnp 'sport = :${port}'`,
      });
  return problems;
}

/** Asked on the loopback alone: for other addresses a proxy of the network may answer. */
function answers(port: number): Promise<boolean> {
  return new Promise((done) => {
    const socket = connect({ host: "127.0.0.1", port, timeout: 500 });
    const end = (answer: boolean) => () => {
      socket.destroy();
      done(answer);
    };
    socket.on("connect", end(true)).on("error", end(false)).on("timeout", end(false));
  });
}
