import type { KubeObject } from "../../components/chart/object";
import { hasStarted, migrationSelector } from "../../components/live/migrations";
import { UserError } from "../../lib/error";
import { kubectl, list } from "../../lib/kube/client";
import { outcomeOf } from "../../lib/kube/objects";

/** Deleting waits for the pods to terminate. */
const deletion = { timeout: 400 };

export const readMigrationJobs = (): Promise<KubeObject[]> => list(kubectl, "jobs", migrationSelector);

/** Deletes migrations that wait for an image, a node or the database. The plan does not count them, so they must not start. */
export async function cancelPendingJobs(jobs: KubeObject[]): Promise<void> {
  const names = jobs.filter((job) => !hasStarted(job)).map(({ metadata }) => metadata.name);
  const pending = (await readMigrationJobs()).filter(({ metadata }) => names.includes(metadata.name));
  const started = pending.find(hasStarted);
  if (started)
    throw new UserError(
      `the migration ${started.metadata.name} has started since the plan; nothing was changed`,
      {
        remedy: "run the command again",
      },
    );
  await deleteJobs(pending);
}

/**
 * Stops migrations that would retry on the restored database. The Jobs stay as the record of the changed schema until the
 * rollback has succeeded.
 *
 * @returns how to resume them
 */
export async function suspendJobs(jobs: KubeObject[]): Promise<() => Promise<void>> {
  const running = jobs.filter((job) => hasStarted(job) && !outcomeOf(job));
  for (const job of running) {
    console.error(`Stopping the migration ${job.metadata.name}...`);
    await setSuspended(job, true);
    const pods = `--selector=batch.kubernetes.io/job-name=${job.metadata.name}`;
    await kubectl(["delete", "pods", pods, "--field-selector=status.phase!=Failed"], deletion);
  }
  return async () => {
    for (const job of running) await setSuspended(job, job.spec.suspend === true);
  };
}

const setSuspended = ({ metadata }: KubeObject, suspend: boolean): Promise<string> =>
  kubectl([
    "patch",
    "job",
    metadata.name,
    "--type=merge",
    `--patch=${JSON.stringify({ spec: { suspend } })}`,
  ]);

/** Pulumi does not delete a Job that a killed update created. */
export async function deleteJobs(jobs: KubeObject[]): Promise<void> {
  for (const { metadata } of jobs)
    await kubectl(["delete", "job", metadata.name, "--ignore-not-found"], deletion);
}
