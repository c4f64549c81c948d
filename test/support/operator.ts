import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { restartWorkloads } from "../../cli/restart";
import { run } from "../../lib/run";
import { kubectlJson, namespace, openstack } from "./cloud";
import { copyStackFiles, stackFolder } from "./stack-copy";

/* An operator's commands on the stack `aio`. Restore and rollback write its stack file, so these use a copy. */

copyStackFiles();

export const stackFile = join(stackFolder, "Pulumi.aio.yaml");
export const inProject = { cwd: stackFolder, timeout: 1500 };

export const genestack = (...args: string[]) => run("genestack", args, inProject);

/** Has this file's updates write the state once, at their end, which halves their time. Not for tests that kill Pulumi. */
export function skipCheckpoints(): void {
  process.env.PULUMI_SKIP_CHECKPOINTS = "true";
}

/** Replaces settings in the stack file; undefined removes one. */
export function configure(settings: Record<string, unknown>): void {
  const document = parseDocument(readFileSync(stackFile, "utf8"));
  for (const [name, value] of Object.entries(settings)) {
    const path = ["config", `genestack:${name}`];
    if (value === undefined) document.deleteIn(path);
    else document.setIn(path, document.createNode(value));
  }
  writeFileSync(stackFile, document.toString());
}

/** Takes a backup, and returns its name. */
export async function takeBackup(): Promise<string> {
  const output = await genestack("backup");
  const [, name] = /^(\S+): \d+ databases and \d+ Secrets .* complete$/m.exec(output) ?? [];
  if (!name) throw new Error(`no backup was taken: ${output}`);
  return name;
}

/** Boots an instance, and returns it once it has left the state BUILD. */
export const boot = (name: string, network = "external", image = "tiny") =>
  openstack(
    "server",
    "create",
    "--image",
    image,
    "--flavor",
    "m1.tiny",
    "--network",
    network,
    "--wait",
    name,
  );

/** Stores a secret in Barbican, and returns how to read it. */
export async function storeSecret(payload: string, inProject = "admin"): Promise<() => Promise<string>> {
  const scope = ["--os-project-name", inProject];
  const { "Secret href": href } = await openstack(...scope, "secret", "store", "--payload", payload);
  return async () => (await openstack(...scope, "secret", "get", "--payload", href)).Payload;
}

/** Restarts the workloads of services all at once, and waits for them. Those with `OnDelete`, such as libvirt, cannot be. */
export async function restart(services: readonly string[]): Promise<void> {
  const selector = `app.kubernetes.io/name in (${services.join()})`;
  const { items } = await kubectlJson(
    "get",
    "deployments,statefulsets,daemonsets",
    "-n",
    namespace,
    "-l",
    selector,
  );
  const workloads: string[] = items
    .filter(({ spec }: any) => spec.updateStrategy?.type !== "OnDelete")
    .map(({ kind, metadata }: any) => `${kind}/${metadata.name}`);
  await restartWorkloads(workloads);
}
