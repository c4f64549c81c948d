import { restartWorkloads } from "../../cli/restart";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { type Figures, millisecondsOf, ratio } from "./figures";

/** A restore of all services, against restarting them with kubectl. */
export async function measureRestore(figures: Figures, env: Record<string, string>): Promise<void> {
  const genestack = (...args: string[]): Promise<string> => run("genestack", args, { cwd: project, env });
  await genestack("backup");
  const restore = await millisecondsOf(() => genestack("restore", "latest", "--stack=aio", "--yes"));
  const workloads = await rollingWorkloads(env);
  const restart = await millisecondsOf(() => restartWorkloads(workloads, { env }));
  figures.push(["restore / kubectl restart, with a limit of 1.5", ratio(restore, restart)]);
}

/** kubectl cannot restart those with the strategy `OnDelete`, such as libvirt. */
async function rollingWorkloads(env: Record<string, string>): Promise<string[]> {
  const selector = `--selector=app.kubernetes.io/name in (${defaultServices.join()})`;
  const columns = "--output=custom-columns=:kind,:metadata.name,:spec.updateStrategy.type";
  const kinds = "deployments,statefulsets,daemonsets";
  const table = await run("kubectl", ["get", kinds, "--namespace=openstack", selector, columns], { env });
  const rows = table
    .trim()
    .split("\n")
    .map((line) => line.split(/\s+/));
  return rows.flatMap(([kind, name, strategy]) => (strategy === "OnDelete" ? [] : `${kind}/${name}`));
}
