import { existsSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { connect } from "../../lib/kube/client";
import { KubeError } from "../../lib/kube/error";
import type { KubeObject } from "../chart/object";
import { callerProvider, createDefaultProvider, expandHome, flagsOf } from "./connection";
import { type Binding, type Deployed, deployedIn, objectsIn, type StoredResource } from "./deployed";
import { type Identity, isOtherCluster, moveCommand, otherClusterError, readIdentity } from "./identity";

/** The cluster that this run works on, once it is known to be the stack's. */
export interface Target {
  /** kubectl's flags for it; undefined in a preview that does not know the cluster yet. */
  flags?: string[];
  /** Whether it has answered kubectl. */
  isReachable: boolean;
  binding: Binding;
  /** While the cloud moves: the UID that its namespace has in the previous cluster. */
  previousNamespace?: string;
  /** The cloud's objects in the stack's state. */
  recorded?: KubeObject[];
  /** Those of all resources in the state. */
  urns?: string[];
}

/** A preview goes on without an answer, whereas an update of a deployed cloud is refused. */
const previewSeconds = 5;

/**
 * Chooses the provider, and refuses a cluster other than the one that the cloud was deployed to.
 *
 * @param moveTo UID of a cluster that the cloud may move to
 */
export function bindCluster(
  name: string,
  moveTo: string,
  opts: pulumi.ComponentResourceOptions,
): { provider: pulumi.ProviderResource; target: Promise<Target> } {
  const passed = callerProvider(opts);
  const target = findTarget(name, moveTo, passed, opts);
  return { provider: passed ?? createDefaultProvider(target.then(() => [])), target };
}

async function findTarget(
  name: string,
  moveTo: string,
  passed: pulumi.ProviderResource | undefined,
  opts: pulumi.ComponentResourceOptions,
): Promise<Target> {
  const flags = passed ? await flagsOf(passed) : [];
  const provider = passed && (await urnOf(passed));
  const [resources, live] = await Promise.all([readResources(), flags && identityOrReason(flags)]);
  const deployed = deployedIn(resources, name);
  const recorded = objectsIn(resources);
  if (deployed?.namespace !== undefined) checkProvider(deployed, provider, opts);
  if (live === undefined || live instanceof KubeError) {
    if (live && deployed && !pulumi.runtime.isDryRun()) throw live;
    return {
      flags,
      isReachable: false,
      binding: { cluster: deployed?.binding?.cluster, provider },
      recorded,
    };
  }
  const binding = { cluster: live.cluster, provider };
  if (!deployed) return { flags, isReachable: true, binding };
  if (isOtherCluster(deployed, live) && moveTo !== live.cluster)
    throw otherClusterError(pulumi.getStack(), deployed, live);
  const moves = moveTo === live.cluster && deployed.namespace !== live.namespace;
  const previousNamespace = moves ? deployed.namespace : undefined;
  return { flags, isReachable: true, binding, previousNamespace, recorded, urns: Object.keys(resources) };
}

/** The engine answers from the last checkpoint, with any backend. By URN. */
async function readResources(): Promise<Record<string, StoredResource>> {
  const stackName = [pulumi.getOrganization(), pulumi.getProject(), pulumi.getStack()].join("/");
  const { outputs = {} } = (await pulumi.runtime.invoke("pulumi:pulumi:readStackResourceOutputs", {
    stackName,
  })) as { outputs?: Record<string, StoredResource> };
  return outputs;
}

const urnOf = (resource: pulumi.Resource): Promise<string> =>
  new Promise((resolve) => resource.urn.apply(resolve));

const identityOrReason = (flags: string[]): Promise<Identity | KubeError> =>
  readIdentity(connect(flags), pulumi.runtime.isDryRun() ? previewSeconds : undefined).catch(
    (error: unknown) => {
      if (error instanceof KubeError) return error;
      throw error;
    },
  );

/** Pulumi replaces every resource whose provider changes, the database included. */
function checkProvider(
  { binding, kubeconfig }: Deployed,
  provider: string | undefined,
  opts: pulumi.ComponentResourceOptions,
): void {
  // Before providers were recorded, only the option `provider` took effect.
  const before = binding ? binding.provider : opts.provider && provider;
  if (before !== provider)
    throw new UserError("the cloud was deployed with another Kubernetes provider", {
      why: "Pulumi would replace all of its resources, the database included",
      remedy: before
        ? `pass the provider ${before} to Cloud`
        : "pass no Kubernetes provider to Cloud or its parent; KUBECONFIG selects the cluster",
    });
  if (!provider && kubeconfig !== undefined && !existsSync(expandHome(kubeconfig)))
    throw new UserError(`the state refers to the kubeconfig ${kubeconfig}, which does not exist here`, {
      why: "the Kubernetes provider reads it once more, in the update that removes the path from the state",
      remedy: `create an empty file there until that update is done: install -D /dev/null '${kubeconfig}'`,
    });
}

/** Without a refresh, Pulumi takes the previous cluster's objects for present and creates nothing. */
export function checkMoved(namespaceUid: string | undefined, { previousNamespace }: Target): void {
  if (previousNamespace === undefined || namespaceUid !== previousNamespace) return;
  throw new UserError("the state still describes the previous cluster", { remedy: `run \`${moveCommand}\`` });
}
