import { z } from "zod";
import { checkConfiguration, errorsOf, type Files, findingText } from "../../../releases/catalogue/check";
import { releaseOf } from "../../../releases/selection";
import { cephStorageName, nameClash, poolFor, secretUuidOf } from "../../service/ceph-settings";
import type { CloudSpec } from "../../service/cloud-spec";
import type { Draft } from "../../service/definition";
import { purgingSettings } from "../../service/settings";
import { storageNameExcept } from "../../service/storage";
import { backendGroups, undeclaredBackends, type VolumeBackend, volumeBackend } from "./backends";
import { type VolumeBackup, volumeBackup } from "./backup";

export const cinderSettings = purgingSettings
  .extend({
    backends: z.record(storageNameExcept("nova", "barbican"), volumeBackend).optional(),
    backup: volumeBackup.optional(),
  })
  .default({});

type Backends = Record<string, VolumeBackend>;

export type CinderSpec = CloudSpec<
  { cinder: z.output<typeof cinderSettings> },
  { volumes: Backends; backup: VolumeBackup }
>;

/** Ceph is added as the default backend, so existing volumes stay usable. */
export function backendsOf({ settings, footprint }: Draft<CinderSpec>): Backends {
  const pool = poolFor("volumes", settings);
  return {
    ...(pool && { [cephStorageName]: { type: "rbd", ...pool, secretUuid: secretUuidOf(pool) } }),
    ...(settings.cinder?.backends ?? footprint?.volumes),
  };
}

export function volumeBackupOf({ settings, footprint }: CinderSpec): VolumeBackup {
  const pool = poolFor("backups", settings);
  return settings.cinder.backup ?? (pool ? { type: "rbd", ...pool } : footprint.backup);
}

/** Whether cinder-backup runs. */
export const hasVolumeBackups = (spec: CinderSpec): boolean =>
  spec.settings.services.includes("cinder") && volumeBackupOf(spec).type !== "none";

export function backendOptions(draft: Draft<CinderSpec>): Files {
  const backends = backendsOf(draft);
  return {
    "cinder.conf": { DEFAULT: { enabled_backends: Object.keys(backends) }, ...backendGroups(backends) },
  };
}

/** Mistakes in the options of backends of type `driver`. */
export function wrongDriverOptions(draft: Draft<CinderSpec>): string[] {
  const release = releaseOf(draft.settings, "cinder");
  const defaults = backendOptions(draft);
  return Object.entries(backendsOf(draft)).flatMap(([name, backend]) => {
    if (backend.type !== "driver") return [];
    const config = { "cinder.conf": { [name]: backend.options } };
    return errorsOf(checkConfiguration({ service: "cinder", release, config, defaults })).map((finding) => {
      // Only findings about secrets have one.
      const remedy =
        finding.remedy &&
        "store it in a Secret, set secret to its name, and list the option in secretOptions";
      return `genestack:cinder.backends.${name}.options: ${findingText({ ...finding, remedy })}`;
    });
  });
}

/** Backends that are enabled in the options, but missing from `backends`, or that are declared twice. */
export function wrongBackends(draft: Draft<CinderSpec>): string[] {
  const { config, unchecked, backends } = draft.settings.cinder ?? {};
  const undeclared = Object.entries({ config, unchecked }).flatMap(([key, files]) => {
    const wrong = undeclaredBackends(files, backendsOf(draft));
    return wrong ? [`genestack:cinder.${key}: ${wrong}`] : [];
  });
  return [...undeclared, ...nameClash("volumes", draft.settings, "cinder.backends", backends)];
}
