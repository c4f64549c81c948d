import { availableParallelism } from "node:os";
import { project } from "../../../lib/paths";
import { step } from "../../../lib/progress";
import { run } from "../../../lib/run";
import { baseOverlay } from "../../services-overlay";
import { up } from "../../up";
import { type Figures, timer } from "../figures";
import { startComputes, startProxies } from "./agents";
import { hostsBetween } from "./hosts";
import { addNodes, removeNodes, startKwok, stopKwok, taint } from "./kwok";
import { idleLoad } from "./load";

const services = ["keystone", "glance", "placement", "neutron", "nova"];

/** Single replicas leave the machine's CPUs to the simulated nodes. Another interval rolls every nova-compute. */
function overlay(healInterval: number): string {
  const single = { replicas: { min: 1, max: 1 } };
  const config = { "nova.conf": { DEFAULT: { heal_instance_info_cache_interval: healInterval } } };
  return baseOverlay(services, {
    ...Object.fromEntries(services.map((service) => [service, single])),
    nova: { ...single, computeGroups: { simulated: { label: { simulated: "true" }, config } } },
    nodes: { compute: { tolerations: [taint] } },
    // The load of the default interval is what this measures.
    database: { proxy: {} },
    queue: { replicas: 1, memory: "3Gi" },
  });
}

/** `base` with simulated compute nodes. Two cores cannot run both simulations at once. */
export async function measureScale(figures: Figures): Promise<void> {
  Object.assign(process.env, await up({ stack: "base", cluster: "local", overlay: overlay(60) }));
  // A cloud's first update is slower than later ones.
  await update();
  await startKwok();
  try {
    await step("time commands with 20 nodes", () => measureCommands(figures, 0, 20));
    await step("time commands with 200 nodes", () => measureCommands(figures, 20, 200));
  } finally {
    await stopKwok();
  }
  await removeNodes();
  await step("measure the agents of 20 nodes", () => measureAgents(figures, 0, 20));
  await step("measure the agents of 200 nodes", () => measureAgents(figures, 20, 200));
}

const onStack = (command: string, ...args: string[]): Promise<string> =>
  run(command, [...args, "--stack=base"], { cwd: project });

const update = (): Promise<string> => onStack("pulumi", "up", "--yes", "--skip-preview");

async function measureCommands(figures: Figures, previous: number, size: number): Promise<void> {
  const time = timer(figures);
  await addNodes(hostsBetween(previous, size));
  figures.push(["simulated Kubernetes nodes", `${size}`]);
  await time("pulumi preview", () => onStack("pulumi", "preview"));
  for (const command of ["check", "versions"])
    await time(`genestack ${command}`, () => onStack("genestack", command));
  overlay(60 + size);
  await time("pulumi up, an option of nova-compute", update);
}

/** The CPUs limit their number before the memory does. */
const maxComputes = 30 * availableParallelism();

async function measureAgents(figures: Figures, previous: number, size: number): Promise<void> {
  const computes = Math.min(size, maxComputes);
  await startProxies(hostsBetween(previous, size));
  await startComputes(hostsBetween(previous, computes));
  figures.push(["simulated agents", `${size} database proxies, ${computes} nova-compute`]);
  figures.push(...(await idleLoad()));
}
