import { advisoriesOf } from "../../releases/advisories";
import { ownOpenstack } from "../../releases/image-table";
import { maintenanceOf } from "../../releases/maintenance";
import { releaseOf } from "../../releases/selection";
import { versions } from "../../releases/versions";
import type { ServiceName, Settings } from "../../settings/schema";

/** Warnings about unmaintained and untested releases. They are not findings, which would make `genestack check` fail. */
export function releaseWarnings(settings: Settings, today: Date = new Date()): string[] {
  const releases = new Set(settings.services.map((service) => releaseOf(settings, service)));
  return [...releases].sort().flatMap((release) => {
    const services = settings.services.filter((service) => releaseOf(settings, service) === release);
    const untested = services.filter((service) => !hasTestImage(service, release));
    return [
      ...(maintenanceOf(release, today) === "over" ? [unmaintainedWarning(release, services)] : []),
      ...(untested.length > 0 ? [untestedWarning(release, untested)] : []),
    ];
  });
}

/** The tests run the images that this project builds. Only Skyline's default release is not among those of `openstack`. */
function hasTestImage(service: ServiceName, release: string): boolean {
  return (
    release === versions[service] || (release > versions[service] && ownOpenstack.releases.includes(release))
  );
}

function unmaintainedWarning(release: string, services: ServiceName[]): string {
  const advisories = services.flatMap((service) => {
    const ids = advisoriesOf(service, release);
    return ids.length > 0 ? [`${service}: unfixed advisories include ${ids.join(", ")}`] : [];
  });
  return [
    `OpenStack ${release} no longer gets security fixes (${services.join(", ")})`,
    ...advisories,
    "fix: see docs/upgrade-openstack.md#choose-a-release",
  ].join("\n  ");
}

const untestedWarning = (release: string, services: ServiceName[]): string =>
  `this project has never run OpenStack ${release} (${services.join(", ")})\n` +
  "  fix: try it on a test cloud first; only a restore can undo a schema migration";
