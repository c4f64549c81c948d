import { tablesOf } from "../../releases/tables";
import { skippedRelease } from "../../releases/upgrades";
import { releaseOf } from "../../settings/images";
import type { Settings } from "../../settings/schema";
import type { KubeObject } from "../chart";
import type { Finding } from "./finding";
import { lastApplied } from "./last-applied";

/** Which release has brought a service's tables to what it reads, and when: 20261222T093000Z. */
export interface Migration {
  service: string;
  release: string;
  /** Of an unfinished migration, when its Job was created. */
  ended: string;
  /** It failed or still runs, and may have changed a part of the schema. */
  unfinished?: true;
}

export const componentSelector = (components: string[]): string =>
  `app.kubernetes.io/part-of=genestack,app.kubernetes.io/component in (${components.join()})`;

/** Components of the Jobs that migrate a database schema. Nova migrates its API database first. */
const migrationJobs = ["db-sync", "api-db-sync"];
export const migrationSelector = componentSelector(migrationJobs);
export const isMigration = (job: KubeObject): boolean => migrationJobs.includes(componentOf(job) ?? "");

/** Components of all Jobs that change a schema, including those that run after the first migration. */
export const schemaJobs = [...migrationJobs, "db-contract", "storage-init"];

export const serviceOfJob = ({ metadata }: KubeObject): string => metadata.labels!["app.kubernetes.io/name"]!;

/** Undefined where the image's tag does not say, or the state has it encrypted. */
export const releaseOfJob = ({ spec }: KubeObject): string | undefined =>
  /:(20\d\d\.[12])(?!\d)/.exec(spec.template?.spec?.containers?.[0]?.image)?.[1];

/** False while its pod waits for a node or an image. `genestack rollback` suspends only Jobs that have started. */
export const hasStarted = ({ spec, status }: KubeObject): boolean =>
  Boolean(status?.completionTime || status?.ready || status?.failed || spec.suspend);

export const componentOf = ({ metadata }: KubeObject): string | undefined =>
  metadata.labels?.["app.kubernetes.io/component"];
export const createdAt = ({ metadata }: KubeObject): string => String(metadata.creationTimestamp);

/** A Job that a killed update left behind says nothing once a later run of the same migration has succeeded. */
const isSuperseded = (job: KubeObject, jobs: KubeObject[]): boolean =>
  jobs.some(
    (other) =>
      serviceOfJob(other) === serviceOfJob(job) &&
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
      service: serviceOfJob(job),
      release,
      ended: (completed ?? createdAt(job)).replace(/[-:]/g, ""),
    };
    return [completed ? migration : { ...migration, unfinished: true }];
  });

/** Every service with a database has an API, which gets a release only after its migration. */
export const isApi = (object: KubeObject): boolean =>
  object.kind === "Deployment" && componentOf(object) === "api";

/** Adds the migrations whose Jobs somebody has deleted, such as a cleanup controller. */
export function withDeletedMigrations(known: Migration[], objects: KubeObject[]): Migration[] {
  const deleted = objects.filter(isApi).flatMap((api): Migration[] => {
    const [service, release, applied] = [serviceOfJob(api), releaseOfJob(api), lastApplied(api)];
    if (!release || !applied || known.some((one) => one.service === service && !one.unfinished)) return [];
    return [{ service, release, ended: applied.replace(/[-:]/g, "") }];
  });
  return [...known, ...deleted];
}

/** Tables do not go back, and an older release's migration would fail again and again. */
export function checkTables(migrations: Migration[], settings: Settings): Finding[] {
  const { point, at } = settings.restore;
  return settings.services.flatMap((service) => {
    const release = releaseOf(settings, service);
    const tables = tablesOf(service, release);
    const isRestored = ({ ended }: Migration) => point !== undefined && (at === undefined || at > ended);
    const newer = migrations.find(
      (one) => one.service === service && tablesOf(service, one.release) > tables && !isRestored(one),
    );
    if (!newer) return [];
    return {
      what: `${service} ${release} cannot read its database schema, which was migrated to ${newer.release}`,
      remedy:
        "use `genestack rollback`, which also restores the earlier schema and data. " +
        "If no update has succeeded yet, see docs/operate/updates.md#start-over",
      blocks: "every update",
    };
  });
}

/** Migrations of data, and messages that older programs read, are kept for a year of releases only. */
export const checkUpgradePaths = (migrations: Migration[], settings: Settings): Finding[] =>
  settings.services.flatMap((service) => {
    const own = migrations.filter((one) => one.service === service);
    const running = own
      .map(({ release }) => release)
      .filter((release) => !own.some((one) => one.release === release && one.unfinished))
      .sort()
      .at(-1);
    const skipped = running && skippedRelease(service, running, releaseOf(settings, service));
    return skipped ? { ...skipped, blocks: "every update" } : [];
  });
