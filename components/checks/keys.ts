import { componentOf, type KubeObject, serviceOf } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import { keySecrets } from "../../settings/services";
import { type Restore, restoreName, restoreOf } from "../backup/restore";
import { podSpec } from "../chart/object";
import type { Facts } from "../live/facts";
import { readersOf } from "../live/secret-references";
import { defineCheck, type Finding } from "../live/check";

/**
 * An update would replace a lost key with a new one, or start Barbican with its public default key. A workload is created only after
 * its key, so one that reads an empty Secret has had data in it.
 */
export function checkKeys(
  { secrets, workloads, jobs }: Pick<Facts, "secrets" | "workloads" | "jobs">,
  spec: Spec,
): Finding[] {
  const restore = pendingRestore(spec, jobs);
  return keySecrets(spec).flatMap((name): Finding[] => {
    const keys = secrets.get(name);
    const readers = readersOf(name, workloads);
    if (keys?.size || !readers[0]) return [];
    // A restore fills the Secret, but has no permission to create it.
    if (keys && restoreOf(restore, serviceOf(readers[0])!)) return [];
    const names = readers.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`);
    return [
      {
        what: `the Secret openstack/${name}, which has the keys of ${names.join(" and ")}, is ${keys ? "empty" : "missing"}`,
        remedy: "recover it from the backups; see docs/operate/backups.md#recover-a-lost-key",
        blocks: "every update",
      },
    ];
  });
}

/** `genestack:restore` stays in the stack file after its Job has completed. */
function pendingRestore({ settings }: Spec, jobs: KubeObject[]): Restore | undefined {
  const { point, ...rest } = settings.restore;
  if (point === undefined) return undefined;
  const restore = { point, ...rest };
  const isDone = jobs.some(
    (job) =>
      componentOf(job) === "restore" &&
      job.status?.completionTime &&
      JSON.stringify(podSpec(job)).includes(JSON.stringify(restoreName(restore))),
  );
  return isDone ? undefined : restore;
}

export const lostKeys = defineCheck({
  id: "lost-keys",
  ensures: "No encryption key is missing",
  guardsData: true,
  needs: ["secrets", "workloads", "jobs"],
  run: checkKeys,
});
