import { describe, isWorkloadType, type KubeObject } from "../../components/chart/object";
import { cloudType, type Deployed, deployedIn, type StoredResource } from "../../components/cluster/deployed";
import { isOtherCluster, otherClusterError, readIdentity } from "../../components/cluster/identity";
import { UserError } from "../../lib/error";
import { kubectl } from "../../lib/kube/client";
import { pinnedContext } from "../../lib/kube/context";
import { ours } from "../../lib/kube/objects";
import { pulumiOn } from "../dry-run/stack";
import { withProgress } from "../output";
import { stackFile, stackFolder } from "../stack";
import { type PulumiUpdate, readRecords } from "../updates";
import { readConfig } from "./stack-file";

/** The stack and the cluster that a restore or rollback changes. */
export interface Target {
  stack: string;
  /** Path of the stack file. */
  file: string;
  /** UID of the namespace kube-system. */
  cluster: string;
  /** The kubeconfig's name for the cluster. */
  context: string;
  /** Undefined where the stack does not exist yet. */
  state?: State;
  /** Newest first. */
  history: PulumiUpdate[];
  /** The state describes a cloud that this cluster does not have, or only has in part. */
  moves: boolean;
}

interface State {
  /** Undefined where the stack has no cloud. */
  cloud?: Deployed;
  /** The Kubernetes objects, as the last update of each saw them. */
  objects: KubeObject[];
  secretsProvider?: string;
  /** Pulumi was killed during an update. File and bucket backends leave such an update out of the history. */
  hasPendingOperations: boolean;
  /** The cloud's workloads that a killed update was creating, and that no later update has adopted. */
  abandoned: KubeObject[];
}

/** Reads the stack and the current cluster, and refuses a cluster that runs a cloud other than the stack's. */
export async function findTarget(stack: string): Promise<Target> {
  const file = stackFile(stack);
  const live = await readIdentity(kubectl);
  const context = (await pinnedContext()).name || live.cluster;
  const deployment = await withProgress("Reading the state", () => readDeployment(stack));
  const history = deployment ? await readRecords(stack, stackFolder()) : [];
  const state = deployment && stateOf(deployment, history);
  const target = { stack, file, cluster: live.cluster, context, state, history };
  const cloud = state?.cloud;
  if (!cloud) {
    if (await runsCloud()) throw unmanagedCloudError(target);
    return { ...target, moves: false };
  }
  const isMoving = readConfig(file)["genestack:moveToCluster"] === live.cluster;
  const isOther = isOtherCluster(cloud, live);
  if (isOther && !isMoving && (await runsCloud())) throw otherClusterError(stack, cloud, live);
  const lostNamespace = cloud.namespace !== undefined && cloud.namespace !== live.namespace;
  return { ...target, moves: isOther || lostNamespace };
}

/** For commands that need only the cluster: refuses one that the stack was not deployed to. */
export async function checkClusterOf(stack: string): Promise<void> {
  const live = await readIdentity(kubectl);
  const deployment = await withProgress("Reading the state", () => readDeployment(stack));
  const cloud = deployment && stateOf(deployment, []).cloud;
  if (cloud?.namespace === undefined)
    throw new UserError(
      `stack "${stack}" ${deployment ? "has no cloud" : "does not exist in this backend"}`,
      {
        remedy:
          "check `pulumi whoami --verbose` and `pulumi stack ls`, then pass the cloud's stack with --stack",
      },
    );
  if (isOtherCluster(cloud, live)) throw otherClusterError(stack, cloud, live);
}

async function runsCloud(): Promise<boolean> {
  const found = await kubectl(["get", "deployments,statefulsets,cronjobs", ours, "--output=name"]);
  return found.trim() !== "";
}

const unmanagedCloudError = ({ stack, context, state }: Omit<Target, "moves">): UserError =>
  new UserError(`cluster "${context}" runs a cloud that stack "${stack}" does not manage`, {
    why: state ? "the stack has no cloud" : "the stack does not exist in this backend",
    remedy: "check `pulumi whoami --verbose` and `pulumi stack ls`, then pass the cloud's stack with --stack",
  });

/** The part of `pulumi stack export` that is readable without the passphrase. */
export interface Deployment {
  manifest?: { time: string };
  resources?: (StoredResource & { urn: string; inputs?: object })[];
  secrets_providers?: { type: string };
  pending_operations?: { type: string; resource: { urn: string; type: string; inputs: KubeObject } }[];
}

/** Undefined where the stack does not exist. */
async function readDeployment(stack: string): Promise<Deployment | undefined> {
  const { code, stdout, stderr } = await pulumiOn({ folder: stackFolder(), name: stack }, [
    "stack",
    "export",
  ]);
  if (code !== 0) {
    if (stderr.includes("no stack named")) return undefined;
    throw new UserError(`the state of stack "${stack}" cannot be read`, {
      why: stderr.trim(),
      remedy: "check the backend with `pulumi whoami --verbose`",
    });
  }
  return (JSON.parse(stdout) as { deployment: Deployment | null }).deployment ?? {};
}

function stateOf(deployment: Deployment, history: PulumiUpdate[]): State {
  const resources = deployment.resources ?? [];
  const name = resources.find(({ type }) => type === cloudType)?.urn.split("::")[3];
  const byUrn = Object.fromEntries(resources.map((resource) => [resource.urn, resource]));
  const objects = resources.flatMap(({ outputs }) => (outputs?.metadata ? [outputs as KubeObject] : []));
  return {
    cloud: name === undefined ? undefined : deployedIn(byUrn, name),
    objects,
    secretsProvider: deployment.secrets_providers?.type,
    hasPendingOperations: (deployment.pending_operations ?? []).length > 0 && !isSettled(deployment, history),
    abandoned: pendingWorkloads(deployment).filter(
      (one) => !objects.some((other) => describe(other) === describe(one)),
    ),
  };
}

const pendingWorkloads = ({ pending_operations: operations = [] }: Deployment): KubeObject[] =>
  operations
    .filter(
      ({ type, resource }) =>
        type === "creating" && isWorkloadType(resource.type) && resource.urn.includes(cloudType),
    )
    .map(({ resource }) => resource.inputs);

/** Whether a successful operation wrote the state last. Pending creates outlive it, until an interactive refresh clears them. */
function isSettled({ manifest }: Deployment, [last]: PulumiUpdate[]): boolean {
  if (!manifest || last?.result !== "succeeded" || !last.endTime) return false;
  // The history has whole seconds.
  return Date.parse(manifest.time) < Date.parse(last.endTime) + 1000;
}
