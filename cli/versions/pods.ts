import { namespacesOf } from "../../components/infrastructure/namespace";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { isDown, type Pod } from "../../lib/kube/objects";
import type { Settings } from "../../settings/schema";

/** A container that runs, or is to run. */
export interface RunningContainer {
  namespace: string;
  pod: string;
  container: string;
  /** `app.kubernetes.io/name` of the pod. */
  service: string | undefined;
  /** As the pod asks for it. */
  image: string;
  /** Of what the node has; undefined while the container has not started. */
  digest: string | undefined;
  ready: boolean;
}

/** All containers of a cloud but those of Jobs, which have ended or will. */
export async function readPods(settings: Settings): Promise<RunningContainer[]> {
  const lists = namespacesOf(settings).map((name) => list(kubectl, "pods", `--namespace=${name}`));
  const pods = (await Promise.all(lists)).flat();
  if (pods.length === 0)
    throw new UserError("the cluster has no pods of a cloud", {
      remedy: "point KUBECONFIG at the cloud's cluster, or run `pulumi up`",
    });
  return pods.filter(isLasting).flatMap(containersOf);
}

const isLasting = ({ metadata, status }: Pod): boolean =>
  !metadata.deletionTimestamp &&
  !["Succeeded", "Failed"].includes(status?.phase ?? "") &&
  metadata.labels?.["batch.kubernetes.io/job-name"] === undefined;

function containersOf({ metadata, spec, status }: Pod): RunningContainer[] {
  return spec.containers.map(({ name, image }) => {
    const state = status?.containerStatuses?.find((one) => one.name === name);
    return {
      namespace: metadata.namespace!,
      pod: metadata.name,
      container: name,
      service: metadata.labels?.["app.kubernetes.io/name"],
      image,
      digest: /sha256:[0-9a-f]{64}$/.exec(state?.imageID ?? "")?.[0],
      // On a lost node, the containers keep their last status.
      ready: !isDown({ status }) && (state?.ready ?? false),
    };
  });
}
