import { configIn, isOwnSetting, withSettingsOf } from "../rollback/stack-file";
import { appliedUpdates, defaultSettings } from "../update/history";
import type { Target } from "../update/target";
import { updatesOf } from "../updates";

/** Paths of the settings that differ from the last successful update, such as `genestack:nova.release`. */
export function pendingSettings(target: Target, file: string): Record<"releases" | "others", string[]> {
  const update = appliedUpdates(target).at(-1);
  // An imported state has no history.
  if (!update) return { releases: [], others: [] };
  const defaults = defaultSettings();
  const current = { ...update, config: configIn(file) };
  // Both pass through `withSettingsOf`, which drops the values that equal their defaults.
  const records = [current, update].map((one) => ({
    ...one,
    config: configIn(withSettingsOf(file, one, defaults)),
  }));
  const paths = Object.keys(updatesOf(records, () => ({}))[0]!.settings).filter(isOwnSetting);
  const releases = paths.filter((path) => /^genestack:(\w+\.)?release$/.test(path));
  return { releases, others: paths.filter((path) => !releases.includes(path)) };
}
