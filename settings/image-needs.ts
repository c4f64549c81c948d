import type { Configuration } from "../components/service/configuration";
import type { Software } from "../releases/image-table";
import { computeOf, footprintOf } from "./footprints";
import { releaseOf } from "./images";
import type { ServiceName, Settings } from "./schema";

/** Software that a setting needs in an image. */
export interface ImageNeed {
  /** The setting, as a stack file names it. */
  setting: string;
  image: ServiceName | "libvirt";
  software: Software;
  /** What the software is needed for. */
  purpose: string;
  /** The setting is usable without it, apart from `purpose`. */
  optional?: boolean;
}

/** Everything that these settings need and that some image lacks. */
export function imageNeeds(settings: Settings): ImageNeed[] {
  return [
    ...settings.services.flatMap((service) => needsOf[service]?.(settings) ?? []),
    ...settings.services.flatMap(tokenCacheNeeds),
    ...backupNeeds(settings),
  ];
}

const needsOf: Partial<Record<ServiceName, (settings: Settings) => ImageNeed[]>> = {
  ceilometer: ceilometerNeeds,
  cinder: cinderNeeds,
  glance: glanceNeeds,
  gnocchi: gnocchiNeeds,
  ironic: ironicNeeds,
  magnum: magnumNeeds,
  nova: novaNeeds,
};

const need = (
  setting: string,
  image: ImageNeed["image"],
  software: Software,
  purpose: string,
): ImageNeed => ({
  setting: `genestack:${setting}`,
  image,
  software,
  purpose,
});

function storeNeeds(setting: string, image: ServiceName, type: string | undefined): ImageNeed[] {
  if (type === "s3") return [need(setting, image, "boto3", "S3")];
  return type === "rbd" || type === "ceph" ? [need(setting, image, "Ceph client", "Ceph")] : [];
}

function glanceNeeds({ glance: { stores = {} } }: Settings): ImageNeed[] {
  return Object.entries(stores).flatMap(([name, { type }]) =>
    storeNeeds(`glance.stores.${name}`, "glance", type),
  );
}

function gnocchiNeeds({ gnocchi }: Settings): ImageNeed[] {
  return storeNeeds("gnocchi.store", "gnocchi", gnocchi.store?.type);
}

/** Database backups in S3 run in Cinder's image: see backupImageOf. */
function backupNeeds({ services, backup }: Settings): ImageNeed[] {
  return services.length > 0 ? storeNeeds("backup.target", "cinder", backup.target?.type) : [];
}

const runsLibvirt = (settings: Settings): boolean =>
  settings.services.includes("nova") && computeOf(settings).driver === "libvirt";

function cinderNeeds(settings: Settings): ImageNeed[] {
  const footprint = footprintOf(settings);
  const { backends = footprint.volumes, backup = footprint.backup } = settings.cinder;
  const backendNeeds = Object.entries(backends).flatMap(([name, { type }]): ImageNeed[] => {
    const setting = `cinder.backends.${name}`;
    const iscsi = (purpose: string): ImageNeed => need(setting, "cinder", "iscsiadm", purpose);
    switch (type) {
      case "rbd":
        return [
          ...storeNeeds(setting, "cinder", type),
          ...(runsLibvirt(settings)
            ? [need(setting, "libvirt", "QEMU's rbd driver", "attaching volumes")]
            : []),
        ];
      case "nfs":
        return [need(setting, "cinder", "mount.nfs", "mounting the shares")];
      case "lvm":
        // The LVM driver reads and writes images through the local device; backups and migrations attach over iSCSI.
        return [
          need(setting, "cinder", "lvm2", "creating volumes"),
          backup.type === "none" ? { ...iscsi("volume migration"), optional: true } : iscsi("volume backups"),
        ];
      case "driver":
        return [{ ...iscsi("image copies and backups if the driver uses iSCSI"), optional: true }];
      case "files":
        return [];
    }
  });
  return [...backendNeeds, ...storeNeeds("cinder.backup", "cinder", backup.type)];
}

function novaNeeds(settings: Settings): ImageNeed[] {
  if (!runsLibvirt(settings)) return [];
  const { config, unchecked, computeGroups = {} } = settings.nova;
  const configurations: [string, Configuration | undefined][] = [
    ["config", config],
    ["unchecked", unchecked],
    ...Object.entries(computeGroups).map(([name, group]): [string, Configuration | undefined] => [
      `computeGroups.${name}.config`,
      group.config,
    ]),
  ];
  // Nova 2024.1 looks for swtpm on its own PATH; later releases ask libvirt.
  const swtpmImages: ImageNeed["image"][] =
    releaseOf(settings, "nova") <= "2024.1" ? ["libvirt", "nova"] : ["libvirt"];
  return configurations.flatMap(([key, configuration]) => {
    const { swtpm_enabled: swtpm, images_type: disks } = configuration?.["nova.conf"]?.libvirt ?? {};
    const setting = (option: string): string => `nova.${key} [libvirt] ${option}`;
    const hasTpm = typeof swtpm !== "object" && /^(true|1|on|yes)$/i.test(String(swtpm));
    return [
      ...(hasTpm
        ? swtpmImages.map((image) => need(setting("swtpm_enabled"), image, "swtpm", "emulated TPMs"))
        : []),
      ...(disks === "rbd"
        ? [
            need(setting("images_type"), "nova", "Ceph client", "instance disks in Ceph"),
            need(setting("images_type"), "libvirt", "QEMU's rbd driver", "instance disks in Ceph"),
          ]
        : []),
    ];
  });
}

function ceilometerNeeds(settings: Settings): ImageNeed[] {
  return runsLibvirt(settings)
    ? [need("ceilometer", "ceilometer", "libvirt-python", "polling instances")]
    : [];
}

/** With `network` nodes can boot by PXE, and without `agent` they can name a prebuilt ISO in `driver_info`. */
function ironicNeeds({ ironic: { agent, network } }: Settings): ImageNeed[] {
  const iso = need(agent ? "ironic.agent" : "ironic", "ironic", "mkisofs", "building virtual media ISOs");
  return [{ ...iso, optional: network !== undefined || agent === undefined }];
}

function magnumNeeds({ magnum }: Settings): ImageNeed[] {
  if (magnum.managementCluster === undefined) return [];
  return [need("magnum.managementCluster", "magnum", "magnum-capi-helm", "Cluster API")];
}

/** keystonemiddleware caches validated tokens in memcached, encrypted. */
function tokenCacheNeeds(service: ServiceName): ImageNeed[] {
  const software: Software[] = ["python-memcached", "cryptography"];
  return software.map((one) => need(service, service, one, "the token cache"));
}
