import type { KubeObject } from "../../components/chart/object";
import { UserError } from "../../components/error";
import { migrationsOf, releaseOfJob, serviceOfJob } from "../../components/preflight/tables";
import { tablesOf } from "../../releases/tables";
import type { RestorePoint } from "../restore-points";

/** Release by service. */
export type Releases = Record<string, string>;

/** A database that the release to return to cannot read. */
export interface NewerSchema {
  service: string;
  /** The schema that the release needs. */
  wanted: string;
  /** When a migration changed it, if the cluster says so: 20261222T093000Z. */
  since?: string;
}

const isNewer = (service: string, release: string | undefined, wanted: Releases): boolean =>
  release !== undefined &&
  service in wanted &&
  tablesOf(service, release) > tablesOf(service, wanted[service]!);

/** Migration Jobs of schemas that the wanted releases cannot read. */
export const newerJobsOf = (jobs: KubeObject[], wanted: Releases): KubeObject[] =>
  jobs.filter((job) => isNewer(serviceOfJob(job), releaseOfJob(job), wanted));

/**
 * Reads the schema versions from the cluster's migration Jobs, including those that failed or still run.
 *
 * @param recorded releases of the applied updates, for services whose Jobs are missing or have no release in their image tag
 */
export function newerSchemas(wanted: Releases, jobs: KubeObject[], recorded: Releases[]): NewerSchema[] {
  return Object.entries(wanted).flatMap(([service, release]) => {
    const own = jobs.filter((job) => serviceOfJob(job) === service);
    const isKnown = own.length > 0 && own.every((job) => releaseOfJob(job) !== undefined);
    const [since] = migrationsOf(own)
      .filter((migration) => isNewer(service, migration.release, wanted))
      .map(({ ended }) => ended)
      .sort();
    const isRecorded = !isKnown && recorded.some((releases) => isNewer(service, releases[service], wanted));
    return since !== undefined || isRecorded ? [{ service, wanted: tablesOf(service, release), since }] : [];
  });
}

/**
 * The newest backup with the wanted schemas. After a rollback that failed, later backups carry the older release's label over
 * the migrated data, so only those from before the migration count.
 *
 * @param backups newest first
 */
export function backupBefore(schemas: NewerSchema[], backups: RestorePoint[]): RestorePoint {
  const found = backups.find(({ name, releases }) =>
    schemas.every(({ service, wanted, since = name }) => releases[service] === wanted && name <= since),
  );
  if (found) return found;
  const wanted = schemas.map(({ service, wanted }) => `${service} ${wanted}`).join(" and ");
  throw new UserError(`no readable backup has the database schema of ${wanted}`, {
    why: "older releases cannot read the current one",
    remedy: "choose a later update: genestack history",
  });
}
