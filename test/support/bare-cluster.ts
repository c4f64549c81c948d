import assert from "node:assert/strict";
import { environment } from "../../local/environment";
import { buildImages } from "../../local/images";
import { startCluster } from "../../local/node";
import type { ClusterOptions } from "../../local/node/cluster-options";
import { leadNames } from "../../local/node/names";
import { nodesOf } from "../../local/node/node";
import { prepareTools } from "../../local/up";
import { hostsOf } from "../../settings/addresses";
import { imagesOf } from "../../settings/images";
import type { Settings } from "../../settings/schema";
import { make } from "./cloud";

/**
 * Starts a cluster in place of the one that was there: it has a registry with the images that a cloud of these settings
 * needs, its names lead there, and it knows nothing else of the project.
 */
export async function startBareCluster(
  settings: Settings,
  nodes: number,
  options?: ClusterOptions,
): Promise<void> {
  const { code, stderr } = await make("destroy");
  assert.equal(code, 0, stderr);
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
