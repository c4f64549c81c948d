import { releaseOf } from "../../releases/selection";
import { tablesOf } from "../../releases/tables";
import { skippedRelease } from "../../releases/upgrades";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import type { Migration } from "../live/migrations";
import { defineCheck, type Finding } from "../live/check";
import { checkPulledSettings } from "./pulled-settings";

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

export const schemaDowngrade = defineCheck({
  id: "schema-downgrade",
  ensures: "Each service's release can read its database",
  guardsData: true,
  needs: ["migrations"],
  run: ({ migrations }, { settings }: Spec) => checkTables(migrations, settings),
});

export const upgradePath = defineCheck({
  id: "upgrade-path",
  ensures: "No upgrade skips a release that it needs",
  guardsData: true,
  needs: ["migrations", "shippedRelease", "workloads"],
  run: (facts, { settings }: Spec) =>
    // The remedy for a pulled stack file is to keep the release, and not to upgrade in steps.
    checkPulledSettings(facts, settings).length > 0 ? [] : checkUpgradePaths(facts.migrations, settings),
});
