import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { installedServices, services } from "../../settings/services";
import type { ServiceDefinition } from "../service/definition";
import { backends } from "./backends";
import { backupSecret, unfinishedRestore } from "./backups";
import { cephKeyrings } from "./ceph";
import type { Check } from "../live/check";
import { volumeReplacement } from "./claims";
import { administrator, kubernetesVersion, metricsApi } from "./cluster";
import { controlPlane, volumeNodes } from "./control-plane";
import { controllers } from "./controllers";
import { clusterDomain } from "./domain";
import { lostSecrets } from "./filled-secrets";
import { gateway } from "./gateway";
import { recentBackup } from "./health/backups";
import { images } from "./images";
import { ipFamily } from "./ip-family";
import { issuers } from "./issuers";
import { lostKeys } from "./keys";
import { nodesReady } from "./lost-nodes";
import { prometheusOperator } from "./monitoring";
import { networkPlugin } from "./network-plugin";
import { newCloud } from "./new-cloud";
import { agentNodes } from "./nodes";
import { unwatchedServers } from "./operators";
import { otherOpenstack } from "./other-openstack";
import { plainText } from "./plain-text";
import { platform } from "./platform";
import { pulledSettings } from "./pulled-settings";
import { advisories, releaseSupport } from "./releases";
import { schemaDowngrade, upgradePath } from "./schemas";
import { secrets } from "./secrets";
import { siteGateway } from "./site-gateway";
import { storage } from "./storage";

/* `genestack check` uses this file, so it must not import the Pulumi SDK, which is slow to load. */

/** In the order of their findings. The definitions of the services list further ones. */
const general: Check<Spec>[] = [
  otherOpenstack,
  newCloud,
  kubernetesVersion,
  administrator,
  storage,
  volumeReplacement,
  backupSecret,
  unfinishedRestore,
  secrets,
  lostKeys,
  lostSecrets,
  cephKeyrings,
  schemaDowngrade,
  pulledSettings,
  upgradePath,
  backends,
  controlPlane,
  volumeNodes,
  agentNodes,
  platform,
  clusterDomain,
  ipFamily,
  networkPlugin,
  gateway,
  siteGateway,
  issuers,
  controllers,
  prometheusOperator,
  metricsApi,
  images,
  releaseSupport,
  advisories,
  plainText,
  unwatchedServers,
  nodesReady,
  recentBackup,
];

const withChecksOf = (some: readonly ServiceDefinition<Spec>[]): Check<Spec>[] => [
  ...general,
  ...some.flatMap(({ checks = [] }) => checks),
];

export const allChecks = withChecksOf(services);

/** What an update with these settings must pass. */
export function checksFor(settings: Settings): Check<Spec>[] {
  const ids = allChecks.map(({ id }) => id);
  for (const id of settings.skipChecks) {
    const check = allChecks.find((one) => one.id === id);
    if (!check)
      throw new UserError(`genestack:skipChecks: there is no check "${id}"${didYouMean(id, ids)}`, {
        remedy: "use the ID in brackets before a finding; see docs/reference/checks.md",
      });
    if (check.guardsData)
      throw new UserError(`genestack:skipChecks: the check ${id} guards data, and cannot be skipped`, {
        remedy: "remove it from the list, and follow the fix of its finding",
      });
  }
  return withChecksOf(installedServices(settings)).filter(({ id }) => !settings.skipChecks.includes(id));
}
