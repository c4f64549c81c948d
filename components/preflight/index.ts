import * as pulumi from "@pulumi/pulumi";
import { imagesOf } from "../../settings/images";
import { DEFAULT_KUBE_VERSION } from "../chart";
import type { CloudArgs } from "../cloud";
import { UserError } from "../error";
import { checkBackups } from "./backups";
import { type Cluster, NoCluster, readCluster } from "./cluster";
import type { Finding } from "./finding";
import { checkWays } from "./gateway";
import { checkMonitoring } from "./monitoring";
import { checkNodes } from "./nodes";
import { checkImages } from "./registry";
import { checkStorage } from "./storage";
import { checkTables, checkUpgradePaths } from "./tables";

export { type Cluster, readCluster } from "./cluster";
export { fixedVolumes } from "./storage";
export type { Finding } from "./finding";

/** All that the cluster lacks for a cloud with these settings. */
export async function findingsOn(cluster: Cluster, chosen: Required<CloudArgs>): Promise<Finding[]> {
  const { settings } = chosen;
  const wanted = imagesOf(settings).filter((image) => !cluster.images.includes(image));
  const { username, password } = settings.imageRegistryLogin;
  const [host = ""] = settings.imageRegistry.split("/");
  const login = username && password ? { host, username, password } : undefined;
  return [
    ...checkVersion(cluster.version),
    ...(cluster.mayManage ? [] : [unprivileged]),
    ...checkStorage(cluster, chosen),
    ...checkBackups(cluster, settings),
    ...checkTables(cluster.migrations, settings),
    ...checkUpgradePaths(cluster.migrations, settings),
    ...checkNodes(cluster, chosen),
    ...checkWays(cluster, settings),
    ...checkMonitoring(cluster, settings),
    ...(cluster.apis.includes("metrics.k8s.io") ? [] : [unmeasured]),
    ...(await checkImages(wanted, login)),
  ];
}

function checkVersion({ major, minor }: Cluster["version"]): Finding[] {
  const [, oldestMajor, oldestMinor] = /^v(\d+)\.(\d+)/.exec(DEFAULT_KUBE_VERSION)!.map(Number);
  if (major > oldestMajor! || (major === oldestMajor && minor >= oldestMinor!)) return [];
  return [
    {
      what: `the cluster runs Kubernetes ${major}.${minor}, and ${oldestMajor}.${oldestMinor} is the oldest that is supported`,
      remedy: "upgrade it, one minor version after the other",
      blocks: "a first update",
    },
  ];
}

const unprivileged: Finding = {
  what: "you are no administrator of the cluster, and cannot make definitions and roles",
  remedy: "use a kubeconfig with the role cluster-admin",
  blocks: "a first update",
};

const unmeasured: Finding = {
  what: "the cluster has no metrics API, without which no service scales",
  remedy: "install metrics-server: https://github.com/kubernetes-sigs/metrics-server",
  blocks: "nothing",
};

/** One line for each, with its remedy. */
export const textOf = (findings: Finding[]): string =>
  findings.map(({ what, remedy }) => `\n  - ${what}\n    remedy: ${remedy}`).join("");

/**
 * Refuses a cluster on which an update would fail, with all reasons at once, and warns of what the cloud will lack. A
 * preview needs no cluster, and is as good as an update where there is one.
 *
 * @returns the cluster, if there is one
 */
export async function preflight(chosen: Required<CloudArgs>): Promise<Cluster | undefined> {
  let cluster: Cluster;
  try {
    cluster = await readCluster(chosen.settings);
  } catch (error) {
    if (!(error instanceof NoCluster)) throw error;
    // The provider will say so as well, if it cannot reach it either.
    if (!pulumi.runtime.isDryRun()) void pulumi.log.warn(error.message);
    return undefined;
  }
  const isFirst = cluster.claims.length === 0;
  const findings = await findingsOn(cluster, chosen);
  const blocks = ({ blocks }: Finding) =>
    blocks === "every update" || (isFirst && blocks === "a first update");
  const blocking = findings.filter(blocks);
  if (blocking.length > 0)
    throw new UserError("the cluster lacks what the cloud needs", { why: textOf(blocking) });
  // A cloud that runs has been told.
  if (isFirst && findings.length > 0)
    void pulumi.log.warn(`the cloud will lack something: ${textOf(findings)}`);
  return cluster;
}
