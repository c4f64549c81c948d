import { readFileSync } from "node:fs";
import { join } from "node:path";
import { python } from "../../components/service/program";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { componentOf, ours, type Pod, serviceOf } from "../../lib/kube/objects";

export const listPods = (): Promise<Pod[]> => list(kubectl, "pods", ours);

export const podsOf = (pods: Pod[], service: string, component: RegExp): Pod[] =>
  pods.filter((pod) => serviceOf(pod) === service && component.test(componentOf(pod) ?? ""));

export const isRestoring = (pods: Pod[]): boolean =>
  podsOf(pods, "backup", /restore$/).some(({ status }) =>
    ["Pending", "Running"].includes(status?.phase ?? ""),
  );

export function refuseRunningRestore(pods: Pod[]): void {
  if (isRestoring(pods))
    throw new UserError("A restore is running", { remedy: "wait until it has finished" });
}

export function runningPod(pods: Pod[], service: string, component: string): Pod {
  const pod = podsOf(pods, service, new RegExp(`^${component}$`)).find(
    ({ metadata, status }) => status?.phase === "Running" && !metadata.deletionTimestamp,
  );
  if (!pod) throw new UserError(`no pod of ${service}-${component} is running`);
  return pod;
}

export const mountPath = (pod: Pod, volume: string): string | undefined =>
  pod.spec.containers
    .find(({ name }) => name === componentOf(pod))
    ?.volumeMounts?.find(({ name }) => name === volume)?.mountPath;

export const exec = (pod: Pod, command: string[], input?: string, timeout = 300): Promise<string> =>
  kubectl(["exec", pod.metadata.name, `--container=${componentOf(pod)}`, "--stdin", "--", ...command], {
    input,
    timeout,
  });

/** Scripts of this folder are sent through stdin, so that they also run in clouds that an earlier version deployed. */
export const readScript = (script: string): string => readFileSync(join(__dirname, script), "utf8");

export const runScript = (pod: Pod, script: string, ...args: string[]): Promise<string> =>
  exec(pod, [python, "-", ...args], readScript(script));
