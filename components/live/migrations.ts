import { isDeepStrictEqual } from "node:util";
import { type Kubectl, list } from "../../lib/kube/client";
import { componentOf, type KubeObject, lastApplied, oursWith, serviceOf } from "../../lib/kube/objects";

/** Which release has brought a service's tables to what it reads, and when: 20261222T093000Z. */
export interface Migration {
  service: string;
  release: string;
  /** Of an unfinished migration, when its Job was created. */
  ended: string;
  /** It failed or still runs, and may have changed a part of the schema. */
  unfinished?: true;
}

export const compactTime = (time: string): string => time.replace(/[-:]|\.\d+/g, "");

/** An annotation of a service's Database objects records its last finished migration, as `RELEASE ENDED`. */
const MIGRATED = "genestack.io/migrated";
const databases = "databases.k8s.mariadb.com";

export async function readRecordedMigrations(kubectl: Kubectl): Promise<Migration[]> {
  return (await list(kubectl, databases)).flatMap((database) => {
    const [release, ended] = database.metadata.annotations?.[MIGRATED]?.split(" ") ?? [];
    return release && ended ? { service: serviceOf(database)!, release, ended } : [];
  });
}

/** @param recorded from `readRecordedMigrations` */
export async function recordMigration(
  migration: Migration,
  recorded: Migration[],
  kubectl: Kubectl,
): Promise<void> {
  if (recorded.some((one) => isDeepStrictEqual(one, migration))) return;
  const { service, release, ended } = migration;
  const selector = `--selector=app.kubernetes.io/name=${service}`;
  await kubectl(["annotate", "--overwrite", databases, selector, `${MIGRATED}=${release} ${ended}`]);
}

/**
 * The records, and what they may lack: the Jobs of an update that has not ended well, and a cloud from before the records.
 *
 * @param objects include the services' APIs
 */
export function allMigrations(recorded: Migration[], jobs: KubeObject[], objects: KubeObject[]): Migration[] {
  return withDeletedMigrations([...recorded, ...migrationsOf(jobs)], objects);
}

/** Components of the Jobs that migrate a database schema. Nova migrates its API database first. */
const migrationJobs = ["db-sync", "api-db-sync"];
export const migrationSelector = oursWith(migrationJobs);
export const isMigration = (job: KubeObject): boolean => migrationJobs.includes(componentOf(job) ?? "");

/** Components of all Jobs that change a schema, including those that run after the first migration. */
export const schemaJobs = [...migrationJobs, "db-contract", "storage-init"];

/** Undefined where the image's tag does not say, or the state has it encrypted. */
export const releaseOfJob = ({ spec }: KubeObject): string | undefined =>
  /:(20\d\d\.[12])(?!\d)/.exec(spec.template?.spec?.containers?.[0]?.image)?.[1];

/** False while its pod waits for a node or an image. `genestack rollback` suspends only Jobs that have started. */
export const hasStarted = ({ spec, status }: KubeObject): boolean =>
  Boolean(status?.completionTime || status?.ready || status?.failed || spec.suspend);

export const createdAt = ({ metadata }: KubeObject): string => String(metadata.creationTimestamp);

/** A Job that a killed update left behind says nothing once a later run of the same migration has succeeded. */
const isSuperseded = (job: KubeObject, jobs: KubeObject[]): boolean =>
  jobs.some(
    (other) =>
      serviceOf(other) === serviceOf(job) &&
      componentOf(other) === componentOf(job) &&
      other.status?.completionTime &&
      createdAt(other) > createdAt(job),
  );

/** What the Jobs of a cloud have done, as far as their images say of which release they are. */
export const migrationsOf = (jobs: KubeObject[]): Migration[] =>
  jobs.flatMap((job): Migration[] => {
    const release = releaseOfJob(job);
    if (release === undefined || !hasStarted(job) || isSuperseded(job, jobs)) return [];
    const completed: string | undefined = job.status?.completionTime;
    const migration = {
      service: serviceOf(job)!,
      release,
      ended: compactTime(completed ?? createdAt(job)),
    };
    return [completed ? migration : { ...migration, unfinished: true }];
  });

/** Every service with a database has an API, which gets a release only after its migration. */
export const isApi = (object: KubeObject): boolean =>
  object.kind === "Deployment" && componentOf(object) === "api";

/** Adds the migrations that have no record yet, and whose Jobs somebody has deleted, such as a cleanup controller. */
export function withDeletedMigrations(known: Migration[], objects: KubeObject[]): Migration[] {
  const deleted = objects.filter(isApi).flatMap((api): Migration[] => {
    const [service, release, applied] = [serviceOf(api)!, releaseOfJob(api), lastApplied(api)];
    if (!release || !applied || known.some((one) => one.service === service && !one.unfinished)) return [];
    return [{ service, release, ended: compactTime(applied) }];
  });
  return [...known, ...deleted];
}
