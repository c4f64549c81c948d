import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withSetting } from "../../cli/update/stack-file";
import { buildImages } from "../../images";
import { project, state } from "../../lib/paths";
import { withEmptyCluster } from "../empty-cluster";
import { startCluster } from "../node";
import { leastNodes, nodeCount, nodesOf } from "../node/node";
import { baseOverlay } from "../services-overlay";
import { prepareTools, up } from "../up";
import { deployAllServices } from "./all-services";
import type { Need } from "./levels";

/** Runs tests, with these environment variables added. */
type Work = (env: Record<string, string>) => Promise<void>;

async function withTools(work: Work): Promise<void> {
  await work(await prepareTools());
}

async function withCloud(stack: string, work: Work): Promise<void> {
  await work(await up({ stack, cluster: "local" }));
}

/** test/support/stack-copy.ts gives the tests this stack file in place of the shipped one. */
async function withDefaultReleases(work: Work): Promise<void> {
  // It writes the salt into the shipped file.
  await prepareTools();
  const shipped = readFileSync(join(project, "Pulumi.aio.yaml"), "utf8");
  const file = join(state, "Pulumi.aio.yaml");
  writeFileSync(file, withSetting(shipped, "genestack:release", undefined));
  await work({ ...(await up({ stack: "aio", cluster: "local", file })), GENESTACK_TEST_STACK_FILE: file });
}

/** One node, whose registry has a small image with a shell. */
async function withNode(work: Work): Promise<void> {
  const env = await prepareTools("local", nodesOf(1));
  await startCluster(await buildImages(["genestack.local/haproxy:3.0"]));
  await work(env);
}

/** The services that the clients of test/ha call. With more, pods that start together starve those clients on shared cores. */
export const deploySmallBase = (): Promise<Record<string, string>> =>
  up({ stack: "base", cluster: "local", overlay: baseOverlay(["keystone", "glance", "placement"]) });

export const fixtures: Record<Need, (work: Work) => Promise<void>> = {
  nothing: (work) => work({}),
  tools: withTools,
  node: (work) => withEmptyCluster(() => withNode(work)),
  // Unless the file follows others that have a cloud.
  cloud: (work) => withCloud("aio", work),
  aio: (work) => withCloud("aio", work),
  // On a cluster of its own, because removed services leave their data behind.
  "all-services": (work) => withEmptyCluster(async () => work(await deployAllServices())),
  // For upgrades, which need an older release than the shipped one.
  "default-releases": (work) => withEmptyCluster(() => withDefaultReleases(work)),
  // The test starts the cluster itself.
  "empty-cluster": (work) => withTools((env) => withEmptyCluster(() => work(env))),
  "small-base": (work) => withEmptyCluster(async () => work(await deploySmallBase())),
  "three-nodes": (work) =>
    (nodeCount() ?? Infinity) < leastNodes("base")
      ? withEmptyCluster(() => withCloud("base", work))
      : withCloud("base", work),
};
