import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { onExit } from "signal-exit";
import { defaultProviderName } from "./deployed";

/** What the cloud needs of a Kubernetes provider. Spread it into the arguments of one that you pass to Cloud. */
export const providerArgs = {
  enableServerSideApply: true,
  // Otherwise a changed line deletes the object for a moment, under the pods that mount it.
  enableConfigMapMutable: true,
  enableSecretMutable: true,
  // Adopts objects that an earlier stack retained, or that a killed update created.
  upsertExistingObjects: true,
} satisfies kubernetes.ProviderArgs;

/**
 * Uses the current context of KUBECONFIG and stores no path in the state. With a stored path the provider replaces every
 * resource when two files describe the cluster differently, and fails where the old file is missing (DiffConfig in
 * pulumi-kubernetes). identity.ts tells clusters apart instead.
 */
export const createDefaultProvider = (dependsOn: Promise<pulumi.Resource[]>): kubernetes.Provider =>
  new kubernetes.Provider(defaultProviderName, { ...providerArgs, kubeconfig: "" }, { dependsOn });

/** The Kubernetes provider that the options pass or inherit, in Pulumi's order of precedence. */
export function callerProvider({
  provider,
  providers = [],
  parent,
}: pulumi.ComponentResourceOptions): pulumi.ProviderResource | undefined {
  const passed = [provider, ...Object.values(providers)].find((one) => kubernetes.Provider.isInstance(one));
  return passed ?? parent?.getProvider("kubernetes:core/v1:Namespace");
}

/** A provider has an output for each of its arguments. The SDK's types omit them, and how to await an unknown one. */
type Argument = { promise: () => Promise<string | undefined>; isKnown: Promise<boolean> };

/** kubectl's flags for a provider's cluster; undefined in a preview that does not know the cluster yet. */
export async function flagsOf(provider: pulumi.ProviderResource): Promise<string[] | undefined> {
  const flags: string[] = [];
  for (const name of ["kubeconfig", "context", "cluster"]) {
    const argument = (provider as unknown as Record<string, Argument>)[name]!;
    // In a preview an omitted argument is unknown too, so only the kubeconfig can tell.
    if (name === "kubeconfig" && !(await argument.isKnown)) return undefined;
    const value = await argument.promise();
    if (value) flags.push(`--${name}=${name === "kubeconfig" ? kubeconfigFile(value) : value}`);
  }
  return flags;
}

/** The provider accepts a path or the contents; kubectl needs a file. */
function kubeconfigFile(pathOrContents: string): string {
  const path = expandHome(pathOrContents);
  if (existsSync(path)) return path;
  const folder = mkdtempSync(join(tmpdir(), "genestack-kubeconfig-"));
  // Last, because releasing the cloud's lock needs the file.
  onExit(() => rmSync(folder, { recursive: true, force: true }), { alwaysLast: true });
  const file = join(folder, "config");
  writeFileSync(file, pathOrContents, { mode: 0o600 });
  return file;
}

export const expandHome = (path: string): string => path.replace(/^~(?=\/)/, homedir());
