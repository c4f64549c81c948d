import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import { tablesOf } from "../../releases/tables";
import { backupImageOf, hasAmphorae, releaseOf } from "../../settings/images";
import type { ServiceName } from "../../settings/schema";
import type { CloudArgs } from "../cloud";
import type { Cache, Database } from "../infrastructure";
import { Backups } from "../openstack";
import { amphoraSecret } from "../openstack/octavia/amphora";

/** Secrets with keys that decrypt what a service's databases hold. */
const keys: Partial<Record<ServiceName, string[]>> = {
  keystone: ["keystone-fernet-keys", "keystone-credential-keys"],
  barbican: ["barbican-kek"],
  heat: ["heat-encryption"],
};

/** Saves the databases of the services that the settings name; undefined where they name none. */
export function createBackups(
  { settings, footprint }: Required<CloudArgs>,
  around: { database: Database; cache: Cache; hasData: Promise<boolean> },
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
      target: backup.target ?? { type: "volume", size: footprint.backups ?? "50Gi" },
      images: { mariadb: images(settings.imageRegistry).mariadb, openstack },
      releases: Object.fromEntries(releases),
      keys: [
        ...services.flatMap((service) => keys[service] ?? []),
        ...(hasAmphorae(settings) ? [amphoraSecret] : []),
      ],
      ...{ storageClass: settings.storageClass || undefined, retain: settings.retainData },
    },
    opts,
  );
}
