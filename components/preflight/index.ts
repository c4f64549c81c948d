import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { kubectlWith, NoCluster } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import { DEFAULT_KUBE_VERSION } from "../chart";
import { checkBackups } from "./backups";
import { type Cluster, readCluster } from "./cluster";
import { checkDomain } from "./domain";
import type { Finding } from "./finding";
import { checkWays } from "./gateway";
import { imageFindings } from "./images";
import { lostNodeWarnings } from "./lost-nodes";
import { checkMonitoring } from "./monitoring";
import { checkNetworkPlugin } from "./network-plugin";
import { checkNodes } from "./nodes";
import { unwatchedWarnings } from "./operators";
import { releaseWarnings } from "./releases";
import { awaitRunningJobs } from "./running-jobs";
import { checkStorage } from "./storage";
import { checkTables, checkUpgradePaths } from "./tables";

export { type Cluster, readCluster } from "./cluster";
export { fixedVolumes } from "./storage";
export { rerunSupersededJobs } from "./superseded-jobs";
export type { Finding } from "./finding";

/** All that the cluster lacks for a cloud with these settings. */
export async function findingsOn(cluster: Cluster, chosen: Spec): Promise<Finding[]> {
  const { settings } = chosen;
  return [
    ...checkVersion(cluster.version),
    ...(cluster.mayManage ? [] : [unprivileged]),
    ...checkStorage(cluster, chosen),
    ...checkBackups(cluster, settings),
    ...(cluster.ceph ?? []),
    ...checkTables(cluster.migrations, settings),
    ...checkUpgradePaths(cluster.migrations, settings),
    ...checkNodes(cluster, chosen),
    ...checkDomain(cluster, settings),
    ...checkNetworkPlugin(cluster, chosen),
    ...checkWays(cluster, settings),
    ...checkMonitoring(cluster, settings),
    ...(cluster.apis.includes("metrics.k8s.io") ? [] : [unmeasured]),
    ...(await imageFindings(settings, cluster.images)),
  ];
}

function checkVersion({ major, minor }: Cluster["version"]): Finding[] {
  const [, oldestMajor, oldestMinor] = /^v(\d+)\.(\d+)/.exec(DEFAULT_KUBE_VERSION)!.map(Number);
  if (major > oldestMajor! || (major === oldestMajor && minor >= oldestMinor!)) return [];
  return [
    {
      what: `the cluster runs Kubernetes ${major}.${minor}, but the oldest supported version is ${oldestMajor}.${oldestMinor}`,
      remedy: "upgrade it, one minor version at a time",
      blocks: "a first update",
    },
  ];
}

const unprivileged: Finding = {
  what: "you are not a cluster administrator, and cannot create CRDs and roles",
  remedy: "use a kubeconfig with the role cluster-admin",
  blocks: "a first update",
};

const unmeasured: Finding = {
  what: "the cluster has no metrics API, which autoscaling needs",
  remedy: "install metrics-server: https://github.com/kubernetes-sigs/metrics-server",
  blocks: "nothing",
};

const plainTextWarning =
  "passwords and tokens cross the cluster's network unencrypted\n" +
  "  fix: set genestack:internalTls, unless the network plugin encrypts; see docs/tls.md#internal-tls";

/** One line for each, with its remedy. */
export const textOf = (findings: Finding[]): string =>
  findings.map(({ what, remedy }) => `\n  - ${what}\n    fix: ${remedy}`).join("");

/**
 * Refuses a cluster on which an update would fail, with all reasons at once, and warns of what the cloud will lack. A
 * preview needs no cluster, and is as good as an update where there is one.
 *
 * @param flags select kubectl's cluster; undefined where the preview does not know it yet
 * @param isPrepared false while resources that the cloud depends on may not exist yet
 * @returns the cluster, if there is one
 */
export async function preflight(
  chosen: Spec,
  flags: string[] | undefined,
  isPrepared: boolean,
): Promise<Cluster | undefined> {
  for (const warning of releaseWarnings(chosen.settings)) void pulumi.log.warn(warning);
  if (chosen.settings.footprint === "base" && !chosen.settings.internalTls)
    void pulumi.log.warn(plainTextWarning);
  const cluster = flags && (await reachable(chosen, flags));
  const isFirst = !cluster || cluster.claims.length === 0;
  if (cluster && !isFirst) {
    const unwatched = await unwatchedWarnings(chosen.settings, kubectlWith(flags));
    for (const warning of [...unwatched, ...lostNodeWarnings(cluster.nodes)]) void pulumi.log.warn(warning);
  }
  const findings = await (cluster ? findingsOn(cluster, chosen) : imageFindings(chosen.settings));
  const blocks = ({ blocks }: Finding) =>
    blocks === "every update" || (isFirst && isPrepared && blocks === "a first update");
  const blocking = findings.filter(blocks);
  if (blocking.length > 0)
    throw new UserError(`the ${cluster ? "cluster does" : "images do"} not meet the cloud's requirements`, {
      why: textOf(blocking),
    });
  // A cloud that runs has been told.
  if (isFirst && findings.length > 0)
    void pulumi.log.warn(`some requirements are not met: ${textOf(findings)}`);
  if (cluster && !pulumi.runtime.isDryRun()) await awaitRunningJobs(kubectlWith(flags, 60));
  return cluster;
}

/** An update waits longer than a preview: a busy API server is no reason to skip its checks. */
async function reachable({ settings }: Spec, flags: string[]): Promise<Cluster | undefined> {
  const isPreview = pulumi.runtime.isDryRun();
  try {
    return await readCluster(settings, kubectlWith(flags, isPreview ? undefined : 30));
  } catch (error) {
    if (!(error instanceof NoCluster)) throw error;
    // The provider will say so as well, if it cannot reach it either.
    if (!isPreview) void pulumi.log.warn(error.message);
    return undefined;
  }
}
