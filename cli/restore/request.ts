import { jobsRestoreOf, type Restore, restoreName, restoreOf } from "../../components/backup/restore";
import type { KubeObject } from "../../components/chart/object";
import { compactTime, isApi, isMigration } from "../../components/live/migrations";
import { componentOf, serviceOf } from "../../lib/kube/objects";
import { serviceNames } from "../../settings/schema";
import { parseStackFile } from "../../settings/yaml";
import type { RestorePoint } from "../restore-points";
import { restoreSetting, withSetting } from "../update/stack-file";
import type { Target } from "../update/target";

/** What to restore. */
export interface Request {
  /** A backup's name, a moment in its log, or `latest`. */
  point: string;
  /** Unknown where the cluster has no cloud yet. */
  backup?: RestorePoint;
  /** Default: all. */
  services?: string[];
  asIs?: boolean;
  /** The time of the request. Default: now. */
  at?: string;
}

export const restoreNow = ({ point, services, asIs, at }: Request): Restore => ({
  point,
  at: at ?? compactTime(new Date().toISOString()),
  services,
  asIs,
});

/** A stack file that requests a restore now. */
export function withRestore(file: string, target: Target, request: Request): string {
  const restore = restoreNow(request);
  const setting = { ...restore, asIs: restore.asIs ? "true" : undefined };
  const undone = undoneServices(target, request);
  if (!undone) return withSetting(file, restoreSetting, setting);
  const name = restoreName(restore);
  const previous = parseStackFile(file).config?.[restoreSetting] as Restore | undefined;
  const entries = serviceNames
    .filter((service) => jobsOf(target, service).length > 0)
    .map((service) => [service, undone.includes(service) ? name : jobsRestoreOf(previous, service)]);
  return withSetting(file, restoreSetting, {
    ...setting,
    rerunJobs: { backup: name, ...Object.fromEntries(entries) },
  });
}

/** The services whose Jobs must run again, because the backup lacks their work. Undefined where that is unknown. */
export function undoneServices(target: Target, request: Request): string[] | undefined {
  const { origin } = request.backup ?? {};
  // Another cluster's backup has that cluster's passwords and schemas, however new it is.
  if (!origin || !target.state?.objects.some(({ metadata }) => metadata.uid === origin)) return undefined;
  if (serviceNames.some((service) => lacksMigrationJob(target, service))) return undefined;
  const isRestored = (service: string): boolean => restoreOf(request, service) !== undefined;
  return serviceNames.filter((service) => {
    const jobs = jobsOf(target, service);
    // Its migration also makes the DNS servers take the restored zones.
    if (service === "designate" && isRestored(service)) return jobs.length > 0;
    return (
      (isRestored(service) || isRestored("keystone")) && jobs.some((job) => !isInBackup(job, request.point))
    );
  });
}

const jobsOf = ({ state }: Target, service: string): KubeObject[] =>
  (state?.objects ?? []).filter((object) => object.kind === "Job" && serviceOf(object) === service);

/** A refresh drops the Jobs that somebody has deleted, and with them the record of when they ran. */
const lacksMigrationJob = (target: Target, service: string): boolean =>
  (target.state?.objects ?? []).some((object) => isApi(object) && serviceOf(object) === service) &&
  !jobsOf(target, service).some(isMigration);

/** The synchronization of OVN belongs to a restore, and runs again with each one. */
function isInBackup(job: KubeObject, moment: string): boolean {
  if (componentOf(job) === "ovn-sync") return true;
  const completed: string | undefined = job.status?.completionTime;
  return completed !== undefined && compactTime(completed) < moment;
}
