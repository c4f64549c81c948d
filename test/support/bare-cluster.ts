import assert from "node:assert/strict";
import { buildImages } from "../../images";
import { environment } from "../../local/environment";
import { startCluster } from "../../local/node";
import type { ClusterOptions } from "../../local/node/cluster-options";
import { leadNames } from "../../local/node/names";
import { nodesOf } from "../../local/node/node";
import { prepareTools } from "../../local/up";
import { hostsOf } from "../../settings/addresses";
import { imagesOf } from "../../settings/images";
import type { Settings } from "../../settings/schema";
import { make } from "./cloud";

/** Destroys the local cluster and its Pulumi state, and starts an empty one. */
export async function startBareCluster(
  settings: Settings,
  nodes: number,
  options?: ClusterOptions,
): Promise<void> {
  const { code, stderr } = await make("destroy");
  assert.equal(code, 0, stderr);
  await startEmptyCluster(settings, nodes, options);
}

/** Starts a cluster that has only a registry with the images for these settings, and DNS records for their hostnames. */
export async function startEmptyCluster(
  settings: Settings,
  nodes: number,
  options?: ClusterOptions,
): Promise<void> {
  await prepareTools("local", nodesOf(nodes));
  await startCluster(await buildImages(imagesOf(settings)), nodesOf(nodes), options);
  await leadNames(settings.gateway ? hostsOf(settings) : []);
}

/** What the pulumi command needs where Pulumi is installed: its programs, and nothing of this project's stacks. */
export async function installedPulumi(): Promise<Record<string, string>> {
  const all = Object.entries(await environment());
  const own = /^PULUMI_(BACKEND_URL|CONFIG_PASSPHRASE.*)$/;
  return Object.fromEntries(
    all.filter(([name]) => name === "PATH" || (name.startsWith("PULUMI_") && !own.test(name))),
  );
}
