import { readFileSync } from "node:fs";
import { join } from "node:path";
import { configIn, defaultsIn, undeployed, withSettingsOf } from "../rollback/stack-file";
import { stackFolder } from "../stack";
import type { PulumiUpdate } from "../updates";
import type { Target } from "./target";

/** The last update that succeeded and all later ones, newest first. A failed update keeps what it has applied. */
export function appliedUpdates({ history }: Target): PulumiUpdate[] {
  const updates = history.filter(({ kind }) => kind === "update");
  const succeeded = updates.findIndex(({ result }) => result === "succeeded");
  return succeeded < 0 ? updates : updates.slice(0, succeeded + 1);
}

export const lastUpdate = (target: Target): PulumiUpdate | undefined => appliedUpdates(target)[0];

export const isUnfinished = (target: Target): boolean =>
  target.state?.hasPendingOperations === true || lastUpdate(target)?.result !== "succeeded";

/** Keys of the stack file whose values no applied update had. The file is the only record of a killed update. */
export function editedSettings(target: Target, file: string): string[] {
  if (target.state?.hasPendingOperations) return [];
  const [first = [], ...others] = appliedUpdates(target).map((update) => undeployed(file, update));
  return first.filter((key) => others.every((keys) => keys.includes(key)));
}

export const defaultSettings = (): Record<string, unknown> =>
  defaultsIn(readFileSync(join(stackFolder(), "Pulumi.yaml"), "utf8"));

/** Whether the last update succeeded, with the settings that the stack file has now. */
export function isDeployed(target: Target): boolean {
  if (isUnfinished(target)) return false;
  const file = readFileSync(target.file, "utf8");
  const deployed = withSettingsOf(file, lastUpdate(target)!, defaultSettings());
  const isRemoved = Object.keys(configIn(deployed)).some((key) => !(key in configIn(file)));
  return !isRemoved && editedSettings(target, file).length === 0;
}
