import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../../components/chart/object";
import { allMigrations, type Migration, releaseOfJob } from "../../components/live/migrations";
import { UserError } from "../../lib/error";
import { serviceOf } from "../../lib/kube/objects";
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
  jobs.filter((job) => isNewer(serviceOf(job)!, releaseOfJob(job), wanted));

/** Services for which an update has tried a release with a newer schema, however far it got. */
export const upgradedServices = (wanted: Releases, jobs: KubeObject[], recorded: Releases[]): string[] =>
  Object.keys(wanted).filter(
    (service) =>
      newerJobsOf(jobs, wanted).some((job) => serviceOf(job)! === service) ||
      recorded.some((releases) => isNewer(service, releases[service], wanted)),
  );

/** What the cluster says about the databases. */
export interface Evidence {
  /** Checksum of each database's schema now. Undefined where it cannot be read. */
  versions?: Record<string, string>;
  backups: RestorePoint[];
  /** Migration Jobs, including those that failed or still run. */
  jobs: KubeObject[];
  recorded?: Migration[];
  /** The stack's objects, whose APIs stand in for deleted Jobs. */
  objects?: KubeObject[];
}

/** Those of the upgraded services whose databases have changed. */
export function newerSchemas(services: string[], wanted: Releases, evidence: Evidence): NewerSchema[] {
  return services.flatMap((service) => {
    const schema = tablesOf(service, wanted[service]!);
    const jobs = evidence.jobs.filter((job) => serviceOf(job)! === service);
    // A migration that has started counts in any case: it may be about to change the schema, or have changed only rows.
    const [since] = allMigrations(evidence.recorded ?? [], jobs, evidence.objects ?? [])
      .filter((migration) => migration.service === service && isNewer(service, migration.release, wanted))
      .map(({ ended }) => ended)
      .sort();
    const namesReleases = jobs.length > 0 && jobs.every((job) => releaseOfJob(job) !== undefined);
    const isReadable = hasSchema(service, schema, evidence) ?? namesReleases;
    return since === undefined && isReadable ? [] : [{ service, wanted: schema, since }];
  });
}

/** Whether a service's databases are as in a backup with that schema. Undefined where there is nothing to compare. */
function hasSchema(service: string, schema: string, { versions, backups }: Evidence): boolean | undefined {
  // Nova has nova_api and nova_cell0 too.
  const own = (all: Record<string, string>): [string, string][] =>
    Object.entries(all).filter(([database]) => database.split("_")[0] === service);
  const known = backups.flatMap(({ releases, schemas }) =>
    schemas && releases[service] === schema ? [schemas] : [],
  );
  if (!versions || known.length === 0) return undefined;
  return known.some((schemas) => isDeepStrictEqual(own(schemas), own(versions)));
}

/**
 * The newest backup with the wanted schemas. Only those from before the migration count: after a failed rollback, an earlier
 * version of this program may have given migrated data the older release's label.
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
