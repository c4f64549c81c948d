import { rmSync } from "node:fs";
import { join } from "node:path";
import { restartWorkloads } from "../../cli/restart";
import { buildImages } from "../../images";
import type { KubeObject } from "../../lib/kube/objects";
import { state } from "../../lib/paths";
import { step } from "../../lib/progress";
import { run } from "../../lib/run";
import { imagesOf } from "../../settings/images";
import { withEmptyCluster } from "../empty-cluster";
import { exportCommit } from "../export-commit";
import { startCluster } from "../node";
import { stackSettings } from "../stack";
import { referenceJob } from "../test/preview-cost";
import { prepareTools } from "../up";
import { costOfPort } from "./apis";
import { type Figures, millisecondsOf, ratio } from "./figures";
import { linkCheckout, type Program, programIn } from "./program";

const released = "461eecef";

const option = { config: { "nova.conf": { DEFAULT: { long_rpc_timeout: "1900" } } } };
const update = ["up", "--yes", "--skip-preview"];

/** The everyday commands on `aio`, against the released program with the same stack file, and against kubectl. */
export async function measureUpdates(figures: Figures): Promise<void> {
  const baselines = await withProgram(writeReleased, timeCommands);
  await withProgram(linkCheckout, async (program) => {
    for (const [what, time] of await timeCommands(program))
      figures.push([`${what} / ${released}`, ratio(time, baselines.get(what)!)]);
    await measureStatus(figures, program);
    await measureOption(figures, program);
  });
}

/** With the charts that it fetches itself. */
async function writeReleased(folder: string): Promise<void> {
  await exportCommit(released, folder);
  rmSync(join(folder, "charts", "vendor"));
  await run("node", ["--import=tsx", "local/main.ts", "charts"], { cwd: folder });
}

/** On a cluster that has only the images. */
const withProgram = <Result>(
  write: (folder: string) => Promise<void> | void,
  use: (program: Program) => Promise<Result>,
): Promise<Result> =>
  withEmptyCluster(async () => {
    const env = await prepareTools();
    await startCluster(await buildImages(imagesOf(await stackSettings({ name: "aio", env }))));
    const folder = join(state, "bench");
    await write(folder);
    return use(programIn(folder, "aio", env));
  });

async function timeCommands({ folder, env, pulumi, genestack, set }: Program): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  const time = async (what: string, work: () => Promise<number>): Promise<unknown> =>
    times.set(what, await step(what, work));
  await time("first deployment", () => pulumi(...update));
  await time("second update, no change", () => pulumi(...update));
  // Far from 1, its ratio says that the machine's speed has changed between the two programs.
  await time("reference job", () => millisecondsOf(() => run("node", referenceJob)));
  await time("pulumi preview, no change", () => pulumi("preview"));
  await time("genestack plan, no change", () => genestack("plan"));
  await time("genestack check", () => genestack("check"));
  set("nova", option);
  await time("genestack plan, one option", () => genestack("plan"));
  await time("CPU time of a port, 30 clients", () => costOfPort(folder, env));
  return times;
}

async function measureStatus(figures: Figures, { env, genestack }: Program): Promise<void> {
  const listing = ["get", "pods,deployments,statefulsets,daemonsets,jobs", "--all-namespaces"];
  // With --stack, it would read the state too.
  const own = await millisecondsOf(() => run("genestack", ["status"], { env }));
  const baseline = await millisecondsOf(() => run("kubectl", listing, { env }));
  figures.push(["genestack status / kubectl get of all workloads", ratio(own, baseline)]);
  for (const command of ["history", "versions"])
    figures.push([`genestack ${command} / the same`, ratio(await genestack(command), baseline)]);
}

async function measureOption(figures: Figures, { env, pulumi, genestack }: Program): Promise<void> {
  const before = await podTemplates(env);
  const applied = await step("update of one option", () => pulumi(...update));
  const rolled = [...(await podTemplates(env))].flatMap(([name, template]) =>
    template === before.get(name) ? [] : name,
  );
  const restart = await millisecondsOf(() => restartWorkloads(rolled, { env }));
  figures.push([`one Nova option / kubectl restart of ${rolled.length} workloads`, ratio(applied, restart)]);
  const reverted = await step("its rollback", () => genestack("rollback", "2", "--yes"));
  figures.push(["genestack rollback of it / its update", ratio(reverted, applied)]);
}

/** Workload, as `kind/name` -> its pod template, in JSON. */
async function podTemplates(env: Record<string, string>): Promise<Map<string, string>> {
  const args = ["get", "deployments,statefulsets,daemonsets", "--namespace=openstack", "--output=json"];
  const { items } = JSON.parse(await run("kubectl", args, { env })) as { items: KubeObject[] };
  return new Map(
    items.map(({ kind, metadata, spec }) => [`${kind}/${metadata.name}`, JSON.stringify(spec.template)]),
  );
}
