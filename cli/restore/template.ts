import { placeholder, type Restore, restoreName } from "../../components/backup/restore";
import { PROGRAMS } from "../../components/service/program";
import { UserError } from "../../lib/error";
import { type Container, type CronJob, findCronJob, type PodSpec, runJob } from "../jobs";

/* The CronJob backup-direct-restore has all that a restore needs. Commands run its containers, or other scripts in their place. */

/** Undefined without a cloud, and until an update has deployed this version's safeguards. */
export async function findRestoreTemplate(): Promise<CronJob | undefined> {
  const template = await findCronJob("backup-direct-restore");
  const load = template && containerWith(template.spec.jobTemplate.spec.template.spec, loadScript);
  return load?.env?.some(({ name }) => name === "AS_IS") ? template : undefined;
}

export const noRestoreTemplate = (): UserError =>
  new UserError("the cluster has no cloud that this version has deployed", {
    remedy: "check KUBECONFIG, or run `pulumi up`",
  });

const loadScript = `${PROGRAMS}/restore-databases.sh`;

export const containerWith = ({ initContainers = [] }: PodSpec, word: string): Container =>
  initContainers.find(({ command }) => command.includes(word))!;

/** Replaces the placeholders. */
export function fillTemplate({ initContainers = [] }: PodSpec, restore: Restore): void {
  const words = new Map([
    [placeholder.point, [restore.point]],
    [restoreName(placeholder), [restoreName(restore)]],
    [placeholder.services[0], restore.services ?? []],
  ]);
  for (const container of initContainers) {
    container.command = container.command.flatMap((word) => words.get(word) ?? word);
    const asIs = container.env?.find(({ name }) => name === "AS_IS");
    if (asIs) asIs.value = `${restore.asIs ?? false}`;
  }
}

/** A container that runs a script in place of restore-databases.sh, with the same first argument: the server. */
export function scriptContainer(pod: PodSpec, script: string, ...args: string[]): Container {
  const load = containerWith(pod, loadScript);
  const server = load.command[load.command.indexOf(loadScript) + 1]!;
  // Kubernetes would expand $(NAME).
  const words = args.map((word) => word.replaceAll("$", () => "$$"));
  const name = script.replace(".sh", "");
  return { ...load, name, command: ["bash", `${PROGRAMS}/${script}`, server, ...words] };
}

/** Makes a pod run only these containers, one after the other. */
export function runOnly(pod: PodSpec, containers: Container[]): void {
  pod.initContainers = containers.slice(0, -1);
  pod.containers = [containers.at(-1)!];
}

/** Runs scripts, each given with its arguments, and returns their output. */
export const runScripts = (template: CronJob, ...scripts: [string, ...string[]][]): Promise<string> =>
  runJob(template, (pod) =>
    runOnly(
      pod,
      scripts.map(([script, ...args]) => scriptContainer(pod, script, ...args)),
    ),
  );
