import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import { tablesOf } from "../../releases/tables";
import type { Spec } from "../../settings/footprints";
import { backupImageOf, releaseOf } from "../../settings/images";
import { keySecrets } from "../../settings/services";
import { Backups } from "../backup";
import { targetOf } from "../backup/target";
import type { Cache, Database } from "../infrastructure";

/** Saves the databases of the services that the settings name; undefined where they name none. */
export function createBackups(
  { settings, footprint }: Spec,
  around: { database: Database; cache: Cache; tokenCache?: Cache; hasData: Promise<boolean> },
  opts: pulumi.ComponentResourceOptions,
): Backups | undefined {
  const { services, backup } = settings;
  const { point, ...restore } = settings.restore;
  const openstack = backupImageOf(settings);
  if (openstack === undefined) return undefined;
  const releases = services.map((service) => [service, tablesOf(service, releaseOf(settings, service))]);
  return new Backups(
    "backups",
    {
      ...{ namespace: "openstack", requests: footprint.requests, cloud: settings.domain },
      ...{ ...around, ...backup },
      restore: point === undefined ? undefined : { point, ...restore },
      target: targetOf(backup.target, footprint.backups),
      images: { mariadb: images(settings.imageRegistry).mariadb, openstack },
      releases: Object.fromEntries(releases),
      keys: keySecrets({ settings, footprint }),
      ...{ storageClass: settings.storageClass || undefined, retain: settings.retainData },
    },
    opts,
  );
}
