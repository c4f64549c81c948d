import { inheritedRelease, releaseOf } from "../../releases/selection";
import { type UpgradeStep, upgradeSteps } from "../../releases/upgrades";
import type { Settings } from "../../settings/schema";
import { releasesOf } from "./stack-file";

/** The steps to a release. A service without a published image of it stops at the release that it falls back to. */
export function stepsTo(settings: Settings, target: string): UpgradeStep[] {
  return upgradeSteps(releasesOf(settings), target)
    .map(({ services, release }) => ({
      services: services.filter((service) => release <= inheritedRelease(settings, service, target)),
      release,
    }))
    .filter(({ services }) => services.length > 0);
}

/** The message for settings that have no step left. */
export function upgradedText(settings: Settings, target: string): string {
  const behind = settings.services.filter((service) => releaseOf(settings, service) < target);
  const exception = behind.length > 0 ? `, except those without a published image: ${behind.join(", ")}` : "";
  return `All services have ${target} or a newer release${exception}.`;
}
