import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { kubectlWith, NoCluster } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import type { KubeObject } from "../chart";
import type { Target } from "../cluster/bind";
import { checkClaims } from "./claims";
import { type Cluster, readCluster } from "./cluster";
import { type Finding, textOf } from "./finding";
import { imageFindings } from "./images";
import { lockForUpdate } from "./lock";
import { lostNodeWarnings } from "./lost-nodes";
import { checkNewCloud } from "./new-cloud";
import { unwatchedWarnings } from "./operators";
import { releaseWarnings } from "./releases";
import { findingsOn } from "./requirements";
import { awaitRunningJobs } from "./running-jobs";

export type { Cluster } from "./cluster";
export { fixedVolumes } from "./storage";
export { rerunSupersededJobs } from "./superseded-jobs";
export { type Objects, reapplyUnrecordedChanges, unrecordedVersion } from "./unrecorded-changes";
export type { Finding } from "./finding";

const plainTextWarning =
  "passwords and tokens cross the cluster's network unencrypted\n" +
  "  fix: set genestack:internalTls, unless the network plugin encrypts; see docs/configure/tls.md#internal-tls";

/**
 * Refuses a cluster on which an update would fail, with all reasons at once, and warns of what the cloud will lack. A
 * preview needs no cluster, and is as good as an update where there is one.
 *
 * @param isPrepared false while resources that the cloud depends on may not exist yet
 * @param rendered the services' objects
 * @returns the cluster, if there is one
 */
export async function preflight(
  chosen: Spec,
  { flags, isReachable, recorded = [] }: Target,
  isPrepared: boolean,
  rendered: Promise<KubeObject[]>,
): Promise<Cluster | undefined> {
  for (const warning of releaseWarnings(chosen.settings)) void pulumi.log.warn(warning);
  if (chosen.settings.footprint === "base" && !chosen.settings.internalTls)
    void pulumi.log.warn(plainTextWarning);
  const cluster = flags && (await readIfPossible(chosen, flags, isReachable));
  const isFirst = !cluster || cluster.claims.length === 0;
  if (cluster && !isFirst) {
    const unwatched = await unwatchedWarnings(chosen.settings, kubectlWith(flags));
    for (const warning of [...unwatched, ...lostNodeWarnings(cluster.nodes)]) void pulumi.log.warn(warning);
  }
  const findings = await (cluster
    ? findingsOn(cluster, chosen, await rendered, pulumi.getStack())
    : imageFindings(chosen.settings));
  if (cluster) findings.push(...checkClaims(recorded, cluster.claims, await rendered));
  // Without a cluster, an empty state does not prove that the cloud is new: `genestack plan` renders from one.
  else if (recorded.length === 0)
    findings.push(...checkNewCloud(chosen.settings).map((one): Finding => ({ ...one, blocks: "nothing" })));
  const blocks = ({ blocks }: Finding) =>
    blocks === "every update" || (isPrepared && blocks === (isFirst ? "a first update" : "a later update"));
  const blocking = findings.filter(blocks);
  if (blocking.length > 0)
    throw new UserError(`the ${cluster ? "cluster does" : "images do"} not meet the cloud's requirements`, {
      why: textOf(blocking),
    });
  // A cloud that runs has been told.
  const warnings = findings.filter(({ warnsAlways }) => isFirst || warnsAlways);
  if (warnings.length > 0) void pulumi.log.warn(`some requirements are not met: ${textOf(warnings)}`);
  if (cluster && !pulumi.runtime.isDryRun()) {
    await lockForUpdate(flags);
    await awaitRunningJobs(kubectlWith(flags, 60));
  }
  return cluster;
}

/** An update of a cluster that has answered does not go on without it: it would skip all checks, and the cloud's lock. */
async function readIfPossible(
  { settings }: Spec,
  flags: string[],
  isReachable: boolean,
): Promise<Cluster | undefined> {
  const isPreview = pulumi.runtime.isDryRun();
  const read = (): Promise<Cluster> => readCluster(settings, kubectlWith(flags, isPreview ? undefined : 30));
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof NoCluster)) throw error;
    // Once more, because a busy API server may fail one of the many requests.
    if (isReachable && !isPreview) return read();
    if (isReachable || !isPreview) void pulumi.log.warn(`the checks are skipped, because ${error.message}`);
    return undefined;
  }
}
