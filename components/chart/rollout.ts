import { execFile } from "node:child_process";
import { promisify } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { messageOf, UserError } from "../../lib/error";
import { withContext } from "../../lib/kube-context";
import { kubectlWith } from "../../lib/kubectl";
import type { KubeObject } from "./object";
import { timeouts, WAIT_FOR } from "./wait";

const execute = promisify(execFile);

const awaitedTypes = ["kubernetes:apps/v1:Deployment", "kubernetes:apps/v1:StatefulSet"];

/**
 * Makes Pulumi wait for rollouts. Right after a change, its provider can accept the status of the previous generation, whose pods
 * are all ready: for Deployments still in 4.32, for StatefulSets before 4.26. Contract migrations would then run under old pods.
 * Once per program, on the component that all objects are children of.
 *
 * @param flags select kubectl's cluster. Default: the current context of KUBECONFIG.
 */
export function awaitRollouts(
  flags: () => Promise<string[]> = async () => [],
): pulumi.ResourceTransformation {
  // Hooks do not receive their resource's options.
  const updateTimeouts = new Map<string, string | undefined>();
  const wait = async (workload: KubeObject): Promise<void> => {
    const timeout = updateTimeouts.get(keyOf(workload)) ?? timeouts(workload)!.update!;
    await awaitRollout(workload, timeout, await flags());
  };
  const hook = new pulumi.ResourceHook("pods-are-replaced", async ({ newInputs }) => {
    const workload = newInputs as KubeObject;
    if (isAwaited(workload)) await wait(workload);
  });
  // Pulumi records a change before that hook runs, so an update that is repeated after a failure or a kill skips it.
  const guard = new pulumi.ResourceHook("rollouts-are-complete", async ({ newInputs }) => {
    for (const deployment of await deploymentsOf(newInputs as KubeObject, await flags()))
      await wait(deployment);
  });
  return ({ type, props, opts }) => {
    if (isContractMigration(props)) {
      const beforeCreate = [...(opts.hooks?.beforeCreate ?? []), guard];
      return { props, opts: { ...opts, hooks: { ...opts.hooks, beforeCreate } } };
    }
    if (!awaitedTypes.includes(type)) return undefined;
    updateTimeouts.set(keyOf(props), opts.customTimeouts?.update);
    const afterUpdate = [...(opts.hooks?.afterUpdate ?? []), hook];
    return { props, opts: { ...opts, hooks: { ...opts.hooks, afterUpdate } } };
  };
}

const keyOf = ({ kind, metadata }: Partial<KubeObject>): string =>
  JSON.stringify([kind, metadata?.namespace, metadata?.name]);

const isContractMigration = ({ kind, metadata }: Partial<KubeObject>): boolean =>
  kind === "Job" && metadata?.labels?.["app.kubernetes.io/component"] === "db-contract";

/** The Deployments of a Job's service, as the cluster has them. */
async function deploymentsOf({ metadata }: KubeObject, flags: string[]): Promise<KubeObject[]> {
  const label = "app.kubernetes.io/instance";
  const scope = [`--namespace=${metadata.namespace}`, `--selector=${label}=${metadata.labels![label]}`];
  const list = await kubectlWith(flags, 60)("get", "deployments", ...scope, "--output=json");
  return (JSON.parse(list) as { items: KubeObject[] }).items;
}

/** False if the pods are replaced by hand, or if an annotation overrides the provider's wait. */
function isAwaited({ metadata: { annotations = {} }, spec }: KubeObject): boolean {
  const isManual = spec.paused || spec.updateStrategy?.type === "OnDelete";
  return !isManual && annotations["pulumi.com/skipAwait"] !== "true" && !annotations[WAIT_FOR];
}

async function awaitRollout(workload: KubeObject, timeout: string, flags: string[]): Promise<void> {
  const name = `${workload.kind.toLowerCase()}/${workload.metadata.name}`;
  const status = ["rollout", "status", name, `--namespace=${workload.metadata.namespace}`];
  try {
    await execute("kubectl", [...(await withContext(flags)), ...status, `--timeout=${timeout}`]);
  } catch (error) {
    throw new UserError(`the rollout of ${name} did not finish`, {
      why: (error as { stderr?: string }).stderr?.trim() || messageOf(error),
      remedy: `read its pods' events and logs. Correct the settings, or wait for \`kubectl ${status.join(" ")}\`, before you update again`,
    });
  }
}
