import { type Component, versions } from "./versions";

/** Partial, because options are also checked in stack files that have other errors. */
type ReleaseSettings = { release?: string } & Partial<Record<Component, { release?: string }>>;

/** The OpenStack release that a service is deployed at: its own, the cloud's, or the default. */
export const releaseOf = (settings: ReleaseSettings, service: Component): string =>
  settings[service]?.release ?? (settings.release || versions[service]);
