import { tablesOf } from "../../releases/tables";
import { skippedRelease } from "../../releases/upgrades";
import { releaseOf } from "../../settings/images";
import type { Settings } from "../../settings/schema";
import type { KubeObject } from "../chart";
import type { Finding } from "./finding";

/** Which release has brought a service's tables to what it reads, and when: 20261222T093000Z. */
export interface Migration {
  service: string;
  release: string;
  ended: string;
}

/** What the Jobs of a cloud have done, as far as their images say of which release they are. */
export const migrationsOf = (jobs: KubeObject[]): Migration[] =>
  jobs.flatMap(({ metadata: { labels = {} }, spec, status }) => {
    const [, release] = /:(20\d\d\.[12])(?!\d)/.exec(spec.template.spec.containers[0].image) ?? [];
    if (release === undefined || status?.completionTime === undefined) return [];
    const ended = status.completionTime.replace(/[-:]/g, "");
    return [{ service: labels["app.kubernetes.io/name"]!, release, ended }];
  });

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
      what: `${service} is to be ${release}, which cannot read its tables: they are of ${newer.release}`,
      remedy: "go back with `genestack rollback`, which brings back the data of before as well",
      blocks: "every update",
    };
  });
}

/** Migrations of data, and messages that older programs read, are kept for a year of releases only. */
export const checkUpgradePaths = (migrations: Migration[], settings: Settings): Finding[] =>
  settings.services.flatMap((service) => {
    const running = migrations
      .flatMap((one) => (one.service === service ? one.release : []))
      .sort()
      .at(-1);
    const skipped = running && skippedRelease(service, running, releaseOf(settings, service));
    return skipped ? { ...skipped, blocks: "every update" } : [];
  });
