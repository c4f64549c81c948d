import type { KubeObject } from "../../components/chart/object";
import { UserError } from "../../lib/error";
import { poll } from "../../lib/wait";
import { list } from "../kubectl";
import { restartWorkloads } from "../restart";

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind.toLowerCase()}/${metadata.name}`;

const readWorkloads = (): Promise<KubeObject[]> => list("deployments,statefulsets,daemonsets");

export const runningImages = async (): Promise<string[]> =>
  (await readWorkloads()).flatMap(({ spec }) =>
    spec.template.spec.containers.map(({ image }: { image: string }) => image),
  );

/** Waits until every workload of the cloud has all its pods ready, MariaDB and RabbitMQ included. */
export async function awaitHealthy(seconds: number): Promise<void> {
  const problems = await poll(
    async () => (await readWorkloads()).flatMap((workload) => problemOf(workload) ?? []),
    seconds,
  );
  if (problems.length > 0)
    throw new UserError("the cloud is not healthy, so the upgrade has stopped", {
      why: problems.join(", "),
      remedy: "find the cause with `kubectl get pods -n openstack`, fix it, and run the command again",
    });
}

function problemOf(workload: KubeObject): string | undefined {
  const { kind, spec, status = {} } = workload;
  const [ready = 0, wanted = 0] =
    kind === "DaemonSet"
      ? [status.numberReady, status.desiredNumberScheduled]
      : [status.readyReplicas, spec.replicas];
  return ready < wanted ? `${nameOf(workload)} has ${ready} of ${wanted} pods ready` : undefined;
}

/** Their processes cap the RPC version at that of the oldest peer that they saw when they started. */
const pinRpcVersions = ["cinder", "nova"];

export async function unpinRpcVersions(): Promise<void> {
  const controlPlane = (await readWorkloads()).filter(
    ({ kind, metadata }) =>
      kind !== "DaemonSet" && pinRpcVersions.includes(metadata.labels?.["app.kubernetes.io/name"] ?? ""),
  );
  await restartWorkloads(controlPlane.map(nameOf));
}
