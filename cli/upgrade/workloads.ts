import type { KubeObject } from "../../components/chart/object";
import { vitalChecks } from "../../components/checks/health";
import { runChecks } from "../../components/live/run-checks";
import { liveCloud } from "../../components/live/facts";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { referenceTo } from "../../lib/kube/objects";
import { poll } from "../../lib/wait";
import { restartWorkloads } from "../restart";

const readWorkloads = (): Promise<KubeObject[]> => list(kubectl, "deployments,statefulsets,daemonsets");

export const runningImages = async (): Promise<string[]> =>
  (await readWorkloads()).flatMap(({ spec }) =>
    spec.template.spec.containers.map(({ image }: { image: string }) => image),
  );

/** Waits until the cloud passes the vital checks of `genestack status`. */
export async function awaitHealthy(seconds: number): Promise<void> {
  const problems = await poll(async () => {
    const { findings, notRun } = await runChecks(vitalChecks, liveCloud(kubectl), undefined);
    return [...findings.map(({ what }) => what), ...notRun.map(({ reason }) => reason)];
  }, seconds);
  if (problems.length > 0)
    throw new UserError("the cloud is not healthy, so the upgrade has stopped", {
      why: problems.join(", "),
      remedy: "fix what `genestack status` reports, and run the command again",
    });
}

/** Their processes cap the RPC version at that of the oldest peer that they saw when they started. */
const pinRpcVersions = ["cinder", "nova"];

export async function unpinRpcVersions(): Promise<void> {
  const controlPlane = (await readWorkloads()).filter(
    ({ kind, metadata }) =>
      kind !== "DaemonSet" && pinRpcVersions.includes(metadata.labels?.["app.kubernetes.io/name"] ?? ""),
  );
  await restartWorkloads(controlPlane.map(referenceTo));
}
