import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildImage, type ImageArchive } from "../../images";
import { type ProgramImage, registry } from "../../images/definitions";
import { logs } from "../../lib/paths";
import { step } from "../../lib/progress";
import { attempt } from "../../lib/run";
import { pause } from "../tools";
import { prioritizeControlPlane } from "./cgroups";
import { clusterOptions, keepOptions } from "./cluster-options";
import { startControlPlane } from "./control-plane";
import { attachDisk, isFilled } from "./disk";
import { isDisconnected } from "./namespaces";
import { makeBridge } from "./network";
import { clusterFolder, clusterNodes, type Node, numberOf } from "./node";
import { claimMachine, otherCheckout, releaseMachine } from "./owner";
import { makePki } from "./pki";
import { podsRunAgain } from "./pods";
import { pidOf, processesOf, processNames } from "./process";
import { forgetOldImages, pushImages, startRegistry } from "./registry";
import { startHealthChecks, startNodePorts, startServices } from "./services";
import { shareFolders } from "./shared-folders";
import { removeLeftovers, stopAll } from "./stop";
import { startWorker } from "./worker";

const pauseImage: ProgramImage = { reference: `${registry}/pause:1`, program: pause, user: "65535:65535" };

const controlPlane = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "coredns",
  "kube-proxy",
  "health-checks",
  "object-store",
];

/**
 * Starts the cluster with its nodes, or what is missing of it; waits until they take pods, and after a stop until
 * those that they had run again.
 */
export async function startCluster(
  images: ImageArchive[],
  nodes = clusterNodes(),
  options = clusterOptions(),
): Promise<void> {
  const stopped = !clusterRuns();
  const isolated = nodes.some((node) => node.isolated);
  const start = Date.now();
  const abandoned = claimMachine();
  await step("start the cluster", async () => {
    keepOptions(options);
    for (const folder of [logs, ...nodes.map(({ folder }) => folder)]) mkdirSync(folder, { recursive: true });
    // Pulumi's language host searches every folder of the project for plugins, except policy packs. This one holds
    // the file systems of all containers.
    writeFileSync(join(clusterFolder, "PulumiPolicy.yaml"), "");
    // After a kill or a reboot, rules and mounts of the dead may be left: no process of ours runs, so all of it goes.
    if (stopped) await stopAll(nodes);
    if (abandoned) await removeLeftovers(abandoned);
    await makeBridge(nodes);
    // Before the provisioner, whose folders it would hide, and before the nodes, which see what is mounted by then.
    for (const node of nodes) await attachDisk(node);
    for (const node of nodes) if (!node.isolated) await shareFolders(node, !stopped);
    await makePki(nodes, options.clusterDomain);
    await Promise.all([startRegistry(), startControlPlane(isolated)]);
    if (isolated) {
      startNodePorts();
      startHealthChecks();
    }
    await Promise.all([startServices(isolated), ...nodes.map((node) => startWorker(node, nodes))]);
    if (isolated) prioritizeControlPlane(controlPlane.flatMap((name) => pidOf(name) ?? []));
  });
  const all = [await buildImage(pauseImage), ...images];
  await pushImages(all);
  for (const node of nodes) await forgetOldImages(node, all);
  if (stopped) await podsRunAgain(start);
}

/** Whether any process of this checkout's cluster runs. */
export const clusterRuns = (): boolean => processNames().some((name) => pidOf(name) !== undefined);

/** Whether anything of this checkout's cluster is in the way of another one: it, or what a kill left of it. */
export const clusterIsThere = (): boolean => clusterRuns() || processesOf(clusterFolder).length > 0;

/** Stops the cluster: no process, mount, interface or rule stays; the data does. Another checkout's is left alone. */
export async function stopCluster(): Promise<void> {
  const other = otherCheckout();
  if (other) return console.log(`  the running cluster belongs to ${other}`);
  // `make up` installs it before it starts anything, and what follows needs it.
  if ((await attempt("sh", ["-c", "command -v nft"])).code !== 0)
    return console.log("  no cluster was started here");
  await step("stop the cluster", () => stopAll(clusterNodes()));
  releaseMachine();
}

/** Stops the cluster and deletes its data. */
export async function deleteCluster(): Promise<void> {
  await stopCluster();
  rmSync(clusterFolder, { recursive: true, force: true });
}

/** One line per process of the cluster. */
export function clusterStatus(): string {
  const names = processNames().sort();
  if (names.length === 0) return "the local cluster is down";
  const nodes = clusterNodes();
  return names
    .map((name) => {
      if (!pidOf(name)) return `${name.padEnd(26)}dead; fix: make up`;
      const node = nodes.find((one) => one.name === name);
      return `${name.padEnd(26)}running, process ${pidOf(name)}${node ? failuresOf(node) : ""}`;
    })
    .join("\n");
}

/** What was done to a node that `heal` undoes, as the end of its line. */
function failuresOf(node: Node): string {
  const failures = [
    ...(isDisconnected(node) ? ["partitioned"] : []),
    ...(isFilled(node) ? ["its disk is full"] : []),
  ];
  if (failures.length === 0) return "";
  return `, ${failures.join(", ")}; fix: genestack local node heal ${numberOf(node)}`;
}
