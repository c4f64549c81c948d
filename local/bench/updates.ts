import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { restartWorkloads } from "../../cli/restart";
import type { KubeObject } from "../../components/chart/object";
import { project, state } from "../../lib/paths";
import { run } from "../../lib/run";
import { withBareProgram } from "./bare-program";
import { type Figures, millisecondsOf, ratio, stackResources } from "./figures";

type Environment = Record<string, string>;

const pulumi = (env: Environment, ...args: string[]): Promise<string> =>
  run("pulumi", [...args, "--stack=aio", "--non-interactive"], { cwd: project, env });

/** The status, a preview and two option changes on the running `aio`, each against a baseline in the same run. */
export async function measureUpdates(figures: Figures, env: Environment): Promise<void> {
  // Only the second update makes services depend on the backup Jobs, which costs a checkpoint for each.
  await pulumi({ ...env, PULUMI_SKIP_CHECKPOINTS: "true" }, "up", "--yes", "--skip-preview");
  await measureStatus(figures, env);
  await measurePreview(figures, env);
  // Cumulative, so that each update changes one option.
  const options: Record<string, number> = {};
  for (const [readers, option, value] of [
    ["nova-compute", "cpu_allocation_ratio", 8],
    ["all of Nova", "long_rpc_timeout", 1900],
  ] as const) {
    options[option] = value;
    figures.push([`option of ${readers} / kubectl restart`, await measureOption(options, env)]);
  }
}

async function measureStatus(figures: Figures, env: Environment): Promise<void> {
  const listing = ["get", "pods,deployments,statefulsets,daemonsets,jobs", "--all-namespaces"];
  const own = await millisecondsOf(() => run(join(project, "cli", "genestack"), ["status"], { env }));
  const baseline = await millisecondsOf(() => run("kubectl", listing, { env }));
  figures.push(["genestack status / kubectl get of all workloads", ratio(own, baseline)]);
}

async function measurePreview(figures: Figures, env: Environment): Promise<void> {
  const count = (await stackResources(env)).length;
  await withBareProgram(count, env, async (previewBare) => {
    const own = await millisecondsOf(() => pulumi(env, "preview", "--expect-no-changes"));
    figures.push([
      `no-change preview / ${count} empty ConfigMaps`,
      ratio(own, await millisecondsOf(previewBare)),
    ]);
  });
}

async function measureOption(options: Record<string, number>, env: Environment): Promise<string> {
  const folder = join(state, "bench");
  mkdirSync(folder, { recursive: true });
  const config = { "genestack:nova": { config: { "nova.conf": { DEFAULT: options } } } };
  writeFileSync(join(folder, "Pulumi.aio.yaml"), JSON.stringify({ config }));
  const before = await podTemplates(env);
  const update = await millisecondsOf(() =>
    pulumi({ ...env, GENESTACK_OVERLAY: folder }, "up", "--yes", "--skip-preview"),
  );
  const rolled = [...(await podTemplates(env))].flatMap(([name, template]) =>
    template === before.get(name) ? [] : name,
  );
  const restart = await millisecondsOf(() => restartWorkloads(rolled, { env }));
  return `${ratio(update, restart)}; workloads: ${rolled.length}`;
}

/** Workload, as `kind/name` -> its pod template, in JSON. */
async function podTemplates(env: Environment): Promise<Map<string, string>> {
  const args = ["get", "deployments,statefulsets,daemonsets", "--namespace=openstack", "--output=json"];
  const { items } = JSON.parse(await run("kubectl", args, { env })) as { items: KubeObject[] };
  return new Map(
    items.map(({ kind, metadata, spec }) => [`${kind}/${metadata.name}`, JSON.stringify(spec.template)]),
  );
}
