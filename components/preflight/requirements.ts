import type { Spec } from "../../settings/footprints";
import { DEFAULT_KUBE_VERSION, type KubeObject } from "../chart/object";
import { checkBackups, checkUnfinishedRestore } from "./backups";
import type { Cluster } from "./cluster";
import { checkControllers } from "./controllers";
import { checkDomain } from "./domain";
import { checkFilledSecrets } from "./filled-secrets";
import type { Finding } from "./finding";
import { checkWays } from "./gateway";
import { imageFindings } from "./images";
import { checkIpFamily } from "./ip-family";
import { checkIssuers } from "./issuers";
import { checkKeys } from "./keys";
import { checkMonitoring } from "./monitoring";
import { checkNetworkPlugin } from "./network-plugin";
import { checkNewCloud } from "./new-cloud";
import { checkNodes } from "./nodes";
import { checkOvnScaleDown, checkOvnSpread } from "./ovn";
import { checkPlatform } from "./platform";
import { checkPulledSettings } from "./pulled-settings";
import { checkSecrets } from "./secrets";
import { checkSiteGateway } from "./site-gateway";
import { checkStorage } from "./storage";
import { checkTables, checkUpgradePaths } from "./tables";

/* `genestack check` uses this file, so it must not import the Pulumi SDK, which is slow to load. */

/**
 * All that the cluster lacks for a cloud with these settings.
 *
 * @param rendered the services' objects, if the caller has them
 * @param stack its name, for commands in the remedies
 */
export async function findingsOn(
  cluster: Cluster,
  chosen: Spec,
  rendered?: KubeObject[],
  stack?: string,
): Promise<Finding[]> {
  const { settings } = chosen;
  const pulled = checkPulledSettings(cluster, settings, stack);
  return [
    ...(cluster.claims.length === 0 ? checkNewCloud(settings) : []),
    ...checkVersion(cluster.version),
    ...(cluster.mayManage ? [] : [unprivileged]),
    ...checkStorage(cluster, chosen),
    ...checkBackups(cluster, settings),
    ...checkUnfinishedRestore(cluster),
    ...checkSecrets(cluster, chosen, rendered),
    ...checkKeys(cluster, chosen),
    ...checkFilledSecrets(cluster, chosen),
    ...(cluster.ceph ?? []),
    ...checkTables(cluster.migrations, settings),
    ...(pulled.length > 0 ? pulled : checkUpgradePaths(cluster.migrations, settings)),
    ...checkOvnScaleDown(cluster.ovnReplicas ?? [], chosen),
    ...checkOvnSpread(cluster.ovnReplicas ?? [], cluster.nodes.length),
    ...checkNodes(cluster, chosen),
    ...checkPlatform(cluster, settings),
    ...checkDomain(cluster, settings),
    ...checkIpFamily(cluster),
    ...checkNetworkPlugin(cluster, chosen),
    ...checkWays(cluster, settings),
    ...(cluster.siteGateway ? checkSiteGateway(cluster.siteGateway, settings, rendered) : []),
    ...checkIssuers(cluster, settings),
    ...checkControllers(cluster, settings),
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
