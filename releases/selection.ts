import { publishedBuilds } from "./services";
import { type Component, versions } from "./versions";

/** Partial, because options are also checked in stack files that have other errors. */
type ReleaseSettings = { release?: string; imageRegistry?: string } & Partial<
  Record<Component, { release?: string; image?: string }>
>;

/** The OpenStack release that a service is deployed at: its own, the cloud's, or the default. */
export const releaseOf = (settings: ReleaseSettings, service: Component): string =>
  settings[service]?.release ??
  (settings.release ? inheritedRelease(settings, service, settings.release) : versions[service]);

/** The release that a service gets from the cloud's. It is an older one if the service needs a published image, and has none. */
export function inheritedRelease(settings: ReleaseSettings, service: Component, release: string): string {
  if (settings.imageRegistry || settings[service]?.image !== undefined) return release;
  const fallback = publishedBuilds[service]?.find(({ fallbackFor }) => fallbackFor?.includes(release));
  return fallback?.releases.at(-1) ?? release;
}
