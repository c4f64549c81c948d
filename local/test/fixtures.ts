import { serviceNames } from "../../settings/schema";
import { withEmptyCluster } from "../empty-cluster";
import { leastNodes, nodeCount } from "../node/node";
import { servicesOverlay } from "../services-overlay";
import { prepareTools, up } from "../up";
import type { Need } from "./levels";

/** Runs tests, with these environment variables added. */
type Work = (env: Record<string, string>) => Promise<void>;

async function withTools(work: Work): Promise<void> {
  await work(await prepareTools());
}

async function withCloud(stack: string, work: Work): Promise<void> {
  await work(await up({ stack, cluster: "local" }));
}

export const fixtures: Record<Need, (work: Work) => Promise<void>> = {
  nothing: (work) => work({}),
  tools: withTools,
  // Unless the file follows others that have a cloud.
  cloud: (work) => withCloud("aio", work),
  aio: (work) => withCloud("aio", work),
  // On a cluster of its own, because removed services leave their data behind.
  "all-services": (work) =>
    withEmptyCluster(async () => {
      const overlay = servicesOverlay(serviceNames);
      await work(await up({ stack: "aio", cluster: "local", overlay }));
    }),
  // The test starts the cluster itself.
  "empty-cluster": (work) => withTools((env) => withEmptyCluster(() => work(env))),
  "three-nodes": (work) =>
    (nodeCount() ?? Infinity) < leastNodes("base")
      ? withEmptyCluster(() => withCloud("base", work))
      : withCloud("base", work),
};
