import { once } from "node:events";
import { createRequire } from "node:module";
import { log, type ResourceHook, RunError, runtime } from "@pulumi/pulumi";
import { messageOf } from "../../lib/error";
import { refuseOversizedConfig } from "../../settings/yaml";
import { createMonitor } from "./monitor";
import { Planner, type Recorded } from "./planner";
import type { Answer, Request } from "./program";
import { parseExport } from "./properties";
import { connectProvider } from "./provider";

/** The SDK's own state, which its types omit. */
const store = (): { leakCandidates: Set<unknown>; callbacks: object } =>
  createRequire(__filename)("@pulumi/pulumi/runtime/state").getStore();

/**
 * Runs the program to its end.
 *
 * @param state the output of `pulumi stack export`. The program loads and renders meanwhile.
 * @param port of the Kubernetes provider
 */
export async function evaluate(request: Request, state: Promise<string>, port: string): Promise<Answer> {
  const provider = await connectProvider(port);
  const planner = new Planner(state.then(resourcesIn), provider);
  const errors = new Set<unknown>();
  const fail = (error: unknown): void => void errors.add(error);
  process.on("uncaughtException", fail).on("unhandledRejection", fail);

  const [stack, , organization = "organization"] = request.stack.split("/").reverse();
  const monitor = createMonitor(planner, provider, fail);
  runtime.setMockOptions(monitor, request.project, stack, true, organization);
  store().callbacks = callbacksOf(planner);
  runtime.runInPulumiStack(() => load(request)).catch(fail);
  await once(process, "beforeExit");

  const unexpected = [...errors].find((error) => !RunError.isInstance(error));
  if (unexpected) throw unexpected;
  const failure = [...new Set([...errors].map(messageOf))].join("\n");
  if (failure) return { steps: [], failure, isRefused: true };
  if (log.hasErrors()) throw new Error("the program has logged an error");
  // What the program did not get to would count as deleted.
  if (store().leakCandidates.size > 0)
    throw new Error("the program waits for something that only the engine provides");
  return { steps: await planner.steps() };
}

const resourcesIn = (json: string): Recorded[] =>
  (parseExport(json) as { deployment?: { resources?: Recorded[] } }).deployment?.resources ?? [];

/** In place of the server through which the engine calls hooks. */
const callbacksOf = ({ hooks }: Planner): object => ({
  registerResourceHook: (hook: ResourceHook) => void hooks.set(hook.name, hook),
  awaitStackRegistrations: () => undefined,
});

function configure(json: string): void {
  const entries = Object.entries(JSON.parse(json) as Record<string, { value?: string; secret: boolean }>);
  const config = Object.fromEntries(entries.map(([key, { value = "" }]) => [key, value]));
  // The engine could not start the program.
  refuseOversizedConfig(config);
  runtime.setAllConfig(
    config,
    entries.filter(([, { secret }]) => secret).map(([key]) => key),
  );
}

async function load({ config, main }: Request): Promise<unknown> {
  configure(config);
  const program: unknown = createRequire(main)(main);
  return typeof program === "function" ? program() : program;
}
