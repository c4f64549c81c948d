import { setTimeout } from "node:timers/promises";
import { attempt } from "../lib/run";

/** What a kubelet says of a container whose image it does not get. */
const reasons = new Set(["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"]);

/** A registry may be away for a moment; kubelets try three times in this one. */
const patience = 30_000;

/**
 * Looks at the pods that are made from now on, for Pulumi waits for those without an image as long as for others. `onFailure`
 * is told of the first one that gets none. Returns what ends the watch.
 */
export function watchImagePulls(
  env: Record<string, string>,
  onFailure: (failure: string) => void,
): () => void {
  const start = Date.now();
  const since = new Map<string, number>();
  const lastingFailure = async () => {
    // A pod is Pending until all its containers exist. Decoding every pod in kubectl would slow the update down.
    const get = ["get", "--raw", "/api/v1/pods?fieldSelector=status.phase=Pending"];
    const { code, stdout } = await attempt("kubectl", get, { env, timeout: 30 });
    const failed = code === 0 ? failedPulls(JSON.parse(stdout) as { items: Pod[] }, start) : [];
    for (const { pod } of failed) since.set(pod, since.get(pod) ?? Date.now());
    return failed.find(({ pod }) => Date.now() - since.get(pod)! >= patience);
  };
  let isOver = false;
  const watch = async () => {
    while (!isOver) {
      await setTimeout(5_000, undefined, { ref: false });
      const failure = await lastingFailure();
      if (!failure || isOver) continue;
      // Told once: at a second interrupt Pulumi ends with its work half recorded.
      isOver = true;
      onFailure(`pod ${failure.pod}: ${failure.message}`);
    }
  };
  void watch();
  return () => void (isOver = true);
}

interface Pod {
  metadata: { name: string; namespace: string; creationTimestamp: string };
  status: { containerStatuses?: ContainerStatus[]; initContainerStatuses?: ContainerStatus[] };
}

interface ContainerStatus {
  image: string;
  state?: { waiting?: { reason?: string; message?: string } };
}

/** The pods made since `start` (in ms) that have no image, each with what is said of it. */
export function failedPulls({ items }: { items: Pod[] }, start: number): { pod: string; message: string }[] {
  return items
    .filter(({ metadata }) => Date.parse(metadata.creationTimestamp) >= start - 1000)
    .flatMap(({ metadata, status }) => {
      const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
      const failed = containers.find(({ state }) => reasons.has(state?.waiting?.reason ?? ""));
      if (!failed) return [];
      const { reason, message } = failed.state!.waiting!;
      return [
        { pod: `${metadata.namespace}/${metadata.name}`, message: `${reason}: ${message ?? failed.image}` },
      ];
    });
}
