import { readFileSync } from "node:fs";
import { join } from "node:path";
import { python } from "../../components/service/program";
import { UserError } from "../../lib/error";
import { runKubectl } from "../../lib/kube-context";

export interface Pod {
  metadata: { name: string; labels: Record<string, string>; deletionTimestamp?: string };
  spec: {
    nodeName?: string;
    containers: { name: string; volumeMounts?: { name: string; mountPath: string }[] }[];
  };
  status: { phase: string };
}

const namespace = "--namespace=openstack";

export async function listPods<Item = Pod>(): Promise<Item[]> {
  const args = ["get", "pods", namespace, "--selector=app.kubernetes.io/part-of=genestack", "--output=json"];
  return (JSON.parse(await runKubectl(args, { timeout: 60 })) as { items: Item[] }).items;
}

/** Also the name of the pod's main container. */
export const componentOf = (pod: Pod): string => pod.metadata.labels["app.kubernetes.io/component"] ?? "";

export const podsOf = (pods: Pod[], service: string, component: RegExp): Pod[] =>
  pods.filter(
    (pod) => pod.metadata.labels["app.kubernetes.io/name"] === service && component.test(componentOf(pod)),
  );

export const isRestoring = (pods: Pod[]): boolean =>
  podsOf(pods, "backup", /restore$/).some(({ status }) => ["Pending", "Running"].includes(status.phase));

export function refuseRunningRestore(pods: Pod[]): void {
  if (isRestoring(pods))
    throw new UserError("A restore is running", { remedy: "wait until it has finished" });
}

export function runningPod(pods: Pod[], service: string, component: string): Pod {
  const pod = podsOf(pods, service, new RegExp(`^${component}$`)).find(
    ({ metadata, status }) => status.phase === "Running" && !metadata.deletionTimestamp,
  );
  if (!pod) throw new UserError(`no pod of ${service}-${component} is running`);
  return pod;
}

export const mountPath = (pod: Pod, volume: string): string | undefined =>
  pod.spec.containers
    .find(({ name }) => name === componentOf(pod))
    ?.volumeMounts?.find(({ name }) => name === volume)?.mountPath;

export const exec = (pod: Pod, command: string[], input?: string, timeout = 300): Promise<string> =>
  runKubectl(
    ["exec", namespace, pod.metadata.name, `--container=${componentOf(pod)}`, "--stdin", "--", ...command],
    { input, timeout },
  );

/** Scripts of this folder are sent through stdin, so that they also run in clouds that an earlier version deployed. */
export const readScript = (script: string): string => readFileSync(join(__dirname, script), "utf8");

export const runScript = (pod: Pod, script: string, ...args: string[]): Promise<string> =>
  exec(pod, [python, "-", ...args], readScript(script));
