/* The process in which a dry run evaluates the program. Its parent sends a Request, and then the exported state. */
import { Module } from "node:module";
import { homedir } from "node:os";
import { join } from "node:path";
import sdk from "@pulumi/kubernetes/package.json";
import { deferred } from "../../lib/deferred";
import { messageOf } from "../../lib/error";
import { startHelper } from "../../lib/helper-process";
import type { Outcome } from "./steps";

export interface Request {
  project: string;
  /** NAME or ORG/PROJECT/NAME. */
  stack: string;
  /** Path of the program's entry point. */
  main: string;
  /** The output of `pulumi config --json`. */
  config: string;
}

export type Answer = Outcome | { unsupported: string };

/** Starts the plugin that an update uses, without a cluster and without an engine to log to. Returns its port. */
function startProvider(): Promise<string> {
  const home = process.env.PULUMI_HOME ?? join(homedir(), ".pulumi");
  const plugin = join(home, "plugins", `resource-kubernetes-v${sdk.version}`, "pulumi-resource-kubernetes");
  return startHelper((folder) => {
    const isolated = [`KUBECONFIG=${folder}/none`, "KUBERNETES_SERVICE_HOST=", `TMPDIR=${folder}`];
    return ["env", ...isolated, plugin, `unix://${folder}/none`];
  }).greeting.catch(() => {
    throw new Error(`its plugin kubernetes ${sdk.version} is not installed yet`);
  });
}

// Only dynamic providers need these, which take half of the SDK's time to load.
for (const name of ["codePaths", "serializeClosure"])
  require.cache[require.resolve(`@pulumi/pulumi/runtime/closure/${name}`)] = Object.assign(new Module(name), {
    loaded: true,
  });

// The provider starts, and the parent reads the stack, while the SDK loads.
const [request, state] = [deferred<Request>(), deferred<string>()];
process.on("message", (message: Request | string) => {
  if (typeof message !== "string") return request.resolve(message);
  state.resolve(message);
  // The program has ended once nothing keeps this process alive.
  process.channel!.unref();
});
void Promise.all([startProvider(), import("./evaluate"), request.promise])
  .then(([port, { evaluate }, asked]) => evaluate(asked, state.promise, port))
  .catch((error: unknown): Answer => ({ unsupported: messageOf(error) }))
  .then((answer) => process.send!(answer, () => process.exit()));
