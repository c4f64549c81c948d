import { existsSync } from "node:fs";
import { buildImages } from "../images";
import { project } from "../lib/paths";
import { duration, step } from "../lib/progress";
import { run } from "../lib/run";
import { hostsOf } from "../settings/addresses";
import { footprints } from "../settings/footprints";
import { imagesOf } from "../settings/images";
import { nodeNeeds } from "../settings/node-needs";
import { type Settings, serviceNames } from "../settings/schema";
import { authorityFile, trustCloud } from "./authorities";
import { startCeph, usesLocalCeph } from "./ceph";
import { startGateway, usesLocalGateway } from "./ceph/gateway";
import { updateCephOverlays } from "./ceph/overlay";
import { vendorCharts } from "./charts";
import { writeClouds } from "./clouds";
import {
  type Cluster,
  environment,
  kubeconfigOf,
  overlayFor,
  overlays,
  writeEnvironment,
} from "./environment";
import { exclusively } from "./exclusive";
import { hasFakeDriver, leaveFakeDriver, renewOpenvswitch } from "./fake-servers";
import { hasServers, howServersRun, prepareFirstServer } from "./first-server";
import { startCluster } from "./node";
import { type ClusterOptions, keptOptions, optionsToStart } from "./node/cluster-options";
import { leadNames } from "./node/names";
import { leastNodes, type Node, nodeCount, nodesOf, nodesToStart } from "./node/node";
import { refuseOwnLibvirt, refuseUnmetNeeds } from "./node-features";
import { preflight } from "./preflight";
import { prepareStack, stackOutputs, stackSettings, updateStack } from "./stack";
import { installTools } from "./tools";

/**
 * Debian packages, tools, charts: all that a preview needs, with no cluster.
 *
 * @param nodes of the local cluster, for which there is more to ask for; none by default
 */
export async function prepareTools(
  cluster: Cluster = "local",
  nodes: Node[] = [],
): Promise<Record<string, string>> {
  kubeconfigOf(cluster);
  await preflight(nodes);
  const packages = nodes.length > 0 ? "node" : "tools";
  await run("sh", [`${project}/lib/prerequisites.sh`, packages], { inherit: true });
  await installTools(nodes);
  await vendorCharts();
  const env = await environment(cluster, nodes.length > 0 ? nodes : undefined);
  writeEnvironment(env);
  for (const name of ["aio", "base"]) await prepareStack({ name, env });
  return env;
}

/** What `make up` is told. */
export interface UpOptions extends Partial<ClusterOptions> {
  stack: string;
  cluster: Cluster;
  /** Of the local cluster. Default: as many as it has, or as the stack needs. */
  nodes?: number;
  /** Settings over those of the stack, as GENESTACK_OVERLAY names them. Default: those of the cluster. */
  overlay?: string;
  /** A file with the stack's settings. Default: its stack file. */
  file?: string;
}

/** The recipe of `make up`. Every step is skipped when its result is there. Returns the environment for clients. */
export function up(options: UpOptions): Promise<Record<string, string>> {
  return exclusively("make up", async () => {
    const start = Date.now();
    const local = options.cluster === "local";
    const { nodes, env, settings } = await prepareCluster(options);
    const stack = { name: options.stack, env, file: options.file };
    const wasFake = local && hasServers(settings) && (await hasFakeDriver(env));
    if (wasFake) await leaveFakeDriver(nodes, env);
    await step(`pulumi up --stack ${stack.name}`, () => updateStack(stack, local));
    if (wasFake) await renewOpenvswitch(env);
    const outputs = await stackOutputs(stack);
    await trustCloud(env);
    writeClouds(outputs);
    const endpoints = outputs.endpoints as Record<string, string>;
    if (local && endpoints.keystone && usesLocalGateway(settings))
      await startGateway(endpoints.keystone, env);
    // Of several nodes none is the machine itself.
    const first = nodes.length === 1 ? await prepareFirstServer(settings, env) : [];
    console.log(`\nThe cloud is up after ${duration(start)}. Its endpoints:`);
    for (const [service, url] of Object.entries(endpoints)) console.log(`  ${service.padEnd(12)}${url}`);
    if (existsSync(authorityFile))
      console.log(`\nTo use a browser, import the CA certificate ${authorityFile}.`);
    console.log(`\nTry:\n  . .genestack/env\n  openstack token issue`);
    if (first.length > 0) console.log(`\nBoot a first instance:\n  ${first.join("\n  ")}`);
    return env;
  });
}

interface PreparedCluster {
  /** Empty unless the cluster is the local one. */
  nodes: Node[];
  env: Record<string, string>;
  settings: Settings;
}

async function prepareCluster(options: UpOptions): Promise<PreparedCluster> {
  const local = options.cluster === "local";
  const nodes = local ? nodesOf(nodesToStart(options.nodes, nodeCount(), leastNodes(options.stack))) : [];
  const clusterOptions = local ? optionsToStart(options, keptOptions(), nodes.length) : undefined;
  const env = await prepareTools(options.cluster, nodes);
  if (options.overlay) env.GENESTACK_OVERLAY = options.overlay;
  const stack = { name: options.stack, env, file: options.file };
  await prepareStack(stack);
  if (nodes.length > 1 && !options.overlay) {
    // The overlay for Ceph is invalid if the stack no longer has Ceph.
    updateCephOverlays(await stackSettings({ ...stack, env: { ...env, GENESTACK_OVERLAY: overlays } }));
    env.GENESTACK_OVERLAY = overlayFor(nodes, env.GENESTACK_OVERLAY);
    writeEnvironment(env);
  }
  const settings = await stackSettings(stack);
  if (clusterOptions) await startLocalCluster(nodes, settings, clusterOptions);
  return { nodes, env, settings };
}

/** Nodes that can run what the settings ask for, with the images for it. */
async function startLocalCluster(nodes: Node[], settings: Settings, options: ClusterOptions): Promise<void> {
  await refuseUnmetNeeds(nodeNeeds(settings, footprints[settings.footprint]));
  if (hasServers(settings)) refuseOwnLibvirt();
  await startCluster(await buildImages(imagesOf(settings)), nodes, options);
  // Also those of services that `pulumi up` may add.
  await leadNames(settings.gateway ? hostsOf({ ...settings, services: serviceNames }) : []);
  if (usesLocalCeph(settings)) await startCeph(settings);
  if (hasServers(settings)) console.log(`  ${howServersRun()}`);
}
