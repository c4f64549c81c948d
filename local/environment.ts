import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { UserError } from "../lib/error";
import { backendUrl } from "../lib/file-backend";
import { bin, project, state } from "../lib/paths";
import { shellQuote } from "../lib/shell";
import { trustVariables } from "./authorities";
import { hostClient } from "./client";
import { kubeconfig } from "./kubeconfig";
import { clusterNodes, type Node } from "./node/node";
import { installPulumi } from "./pulumi";

/** Where a stack is deployed: the cluster that this project starts, or the one that KUBECONFIG names. */
export type Cluster = "local" | "current";

export const cloudsFile = join(state, "clouds.yaml");
/** What stacks need on a local cluster of several nodes, over their own files. */
export const overlays = join(project, "local", "stacks");
/** Replaces them while the stack uses the local Ceph. */
export const cephOverlays = join(state, "local", "stacks");
export const overlayFile = join(overlays, "Pulumi.base.yaml");
const envFile = join(state, "env");
const passphrase = join(state, "passphrase");

/** Folder of Pulumi's state. Two clusters never share one: objects of one would be looked for in the other. */
export const stateBackend = (cluster: Cluster): string =>
  join(state, cluster === "local" ? "pulumi-state" : "pulumi-state-current");

/** What pulumi, kubectl, helm, genestack and openstack need to work with a cluster, as environment variables. */
export async function environment(
  cluster: Cluster = "local",
  nodes = cluster === "local" ? clusterNodes() : [],
): Promise<Record<string, string>> {
  const pulumi = await installPulumi();
  const backend = stateBackend(cluster);
  mkdirSync(backend, { recursive: true });
  if (!existsSync(passphrase))
    writeFileSync(passphrase, randomBytes(24).toString("base64url"), { mode: 0o600 });
  return {
    PULUMI_BACKEND_URL: backendUrl(backend),
    PULUMI_CONFIG_PASSPHRASE_FILE: passphrase,
    ...pulumi.env,
    // Who waits for pods holds a place. Of the default, four per processor, waiting Jobs leave none for the others.
    PULUMI_PARALLEL: "64",
    // A third of the time that Pulumi takes to write its state goes to collecting garbage, at Go's default of 100.
    GOGC: "400",
    // An empty value counts as well: that of a shell for another cluster does not stay.
    GENESTACK_OVERLAY: overlayFor(nodes, process.env.GENESTACK_OVERLAY),
    KUBECONFIG: kubeconfigOf(cluster),
    OS_CLIENT_CONFIG_FILE: cloudsFile,
    OS_CLOUD: "genestack",
    ...trustVariables(),
    PATH: [pulumi.bin, bin, join(project, "cli"), await hostClient(), process.env.PATH].join(":"),
  };
}

/**
 * The value of GENESTACK_OVERLAY for a cluster.
 *
 * @param nodes of the local cluster; none for another cluster
 * @param inherited the caller's value, which may come from the .genestack/env of an earlier cluster or another checkout
 */
export function overlayFor(nodes: Node[], inherited = ""): string {
  const usual = existsSync(cephOverlays) ? cephOverlays : overlays;
  if (nodes.some(({ isolated }) => isolated))
    return ["", overlays, cephOverlays].includes(inherited) ? usual : inherited;
  const isForSeveralNodes = /(^|\/)local\/stacks(\/|$)/.test(inherited);
  return nodes.length === 0 || isForSeveralNodes ? "" : inherited;
}

/** The kubeconfig of a cluster; that there is none for the current one is an error. */
export function kubeconfigOf(cluster: Cluster): string {
  if (cluster === "local") return kubeconfig;
  const file = process.env.KUBECONFIG;
  if (!file || !file.split(delimiter).some(existsSync))
    throw new UserError("CLUSTER=current needs a cluster", {
      why: file ? `KUBECONFIG points to ${file}, which does not exist` : "KUBECONFIG is not set",
      remedy: "export KUBECONFIG=<file>",
    });
  return file;
}

/** Writes `.genestack/env`, which any POSIX shell can source. */
export function writeEnvironment(variables: Record<string, string>): void {
  const shell = (name: string, value: string) =>
    name === "PATH" ? `${shellQuote(withoutOwnPath(value))}:"$PATH"` : shellQuote(value);
  const lines = Object.entries(variables).map(([name, value]) => `export ${name}=${shell(name, value)}`);
  writeFileSync(envFile, `${lines.join("\n")}\n`);
}

/** The folders that `environment` puts before this process's PATH. */
const withoutOwnPath = (path: string) => path.slice(0, path.lastIndexOf(`:${process.env.PATH}`));
