import { checkInput, usedPools } from "../components/ceph/pools";
import { keyringFindings } from "../components/checks/ceph";
import { defineCheck, type Finding } from "../components/live/check";
import { pullSecretName } from "../components/install/image-pull-secret";
import { programText } from "../components/service/program";
import { messageOf } from "../lib/error";
import { type Spec, specOf } from "../settings/footprints";
import { imageOf } from "../settings/images";
import { controlPlanePlacement } from "../settings/placement";
import type { Settings } from "../settings/schema";
import { Interrupted } from "./command";
import { runScriptPod } from "./script-pod";

/** Runs the test of monitors, keys and pools that an update runs as the Job ceph-check. */
export const cephAccess = defineCheck({
  id: "ceph-access",
  ensures: "Ceph accepts each key for its pool",
  needs: ["kubectl"],
  // The pod cannot start without the keyrings, which another check reports.
  run: async ({ kubectl }, { settings }: Spec) =>
    (await keyringFindings(settings, kubectl)).length > 0 ? [] : cephFindings(settings),
});

async function cephFindings(settings: Settings): Promise<Finding[]> {
  const pools = usedPools(specOf(settings));
  if (!pools[0]) return [];
  const { content, volumes } = checkInput(pools);
  const pod = {
    name: "genestack-check-ceph",
    image: imageOf(settings, pools[0].service),
    scripts: { "ceph_check.py": programText("ceph_check.py") },
    input: content,
    secrets: volumes,
    // The kubelet ignores a pull Secret that does not exist.
    placement: { ...controlPlanePlacement(settings), imagePullSecrets: [{ name: pullSecretName }] },
    gracePeriod: 1,
  };
  const lines: string[] = [];
  try {
    if (await runScriptPod(pod, (line) => lines.push(line))) return [];
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    return [untested(messageOf(error))];
  }
  const findings = lines.flatMap((line): Finding[] => {
    const [what = "", remedy] = line.split("; fix: ");
    return remedy ? [{ what, remedy, blocks: "every update" }] : [];
  });
  return findings.length > 0 ? findings : [untested(lines.at(-1) ?? "the pod was deleted")];
}

const untested = (why: string): Finding => ({
  what: `Ceph could not be tested: ${why}`,
  remedy: "resolve that, or let `pulumi up` test Ceph before it changes the services",
  blocks: "nothing",
});
