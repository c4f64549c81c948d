import { type ImageNeed, need, storeNeeds } from "../components/service/needs";
import type { Software } from "../releases/publishers";
import { specOf } from "./footprints";
import type { ServiceName, Settings } from "./schema";
import { installedServices } from "./services";

/** Everything that these settings need and that some image lacks. */
export function imageNeeds(settings: Settings): ImageNeed[] {
  return [
    ...installedServices(settings).flatMap((service) => service.imageNeeds?.(specOf(settings)) ?? []),
    ...settings.services.flatMap(tokenCacheNeeds),
    ...backupNeeds(settings),
  ];
}

/** Database backups in S3 run in Cinder's image: see backupImageOf. */
function backupNeeds({ services, backup }: Settings): ImageNeed[] {
  return services.length > 0 ? storeNeeds("backup.target", "cinder", backup.target?.type) : [];
}

/** keystonemiddleware caches validated tokens in memcached, encrypted. */
function tokenCacheNeeds(service: ServiceName): ImageNeed[] {
  const software: Software[] = ["python-memcached", "cryptography"];
  return software.map((one) => need(service, service, one, "the token cache"));
}
