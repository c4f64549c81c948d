import { openAdvisories } from "../../releases/advisories";
import type { Sets } from "../../releases/advisories/table";
import { ownOpenstack } from "../../releases/image-table";
import { maintenanceOf } from "../../releases/maintenance";
import { releaseOf } from "../../releases/selection";
import { versions } from "../../releases/versions";
import type { ServiceName, Settings } from "../../settings/schema";
import { imageOf } from "../service/cloud-spec";
import { mergeConfiguration } from "../service/configuration";

/**
 * Warnings about unmaintained and untested releases, and about security advisories. They are not findings, which would make
 * `genestack check` fail.
 */
export function releaseWarnings(settings: Settings, today: Date = new Date()): string[] {
  return [
    ...supportWarnings(settings, today),
    ...advisoryWarnings(settings),
    ...unknownPackageWarnings(settings),
  ];
}

function supportWarnings(settings: Settings, today: Date): string[] {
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

const unmaintainedWarning = (release: string, services: ServiceName[]): string =>
  `OpenStack ${release} no longer gets security fixes (${services.join(", ")})\n` +
  "  fix: see docs/operate/upgrade-openstack.md#choose-a-release";

const untestedWarning = (release: string, services: ServiceName[]): string =>
  `this project has never run OpenStack ${release} (${services.join(", ")})\n` +
  "  fix: try it on a test cloud first; only a restore can undo a schema migration";

function advisoryWarnings(settings: Settings): string[] {
  const lines = settings.services.flatMap((service) => {
    const ids = openAdvisories(service, releaseOf(settings, service), setsOf(settings, service));
    // Its JavaScript bundle predates the fix, whatever the package's version. images/skyline.sh patches our own images.
    if (imageOf(settings, service).includes("airshipit/skyline")) ids.unshift("OSSA-2026-006");
    return ids.length > 0 ? [`${service}: ${ids.join(", ")}`] : [];
  });
  const fix =
    "fix: upgrade, or remove the setting that exposes one; see docs/develop/workarounds.md#security-advisories";
  return lines.length > 0 ? [["these security advisories are open", ...lines, fix].join("\n  ")] : [];
}

function setsOf(settings: Settings, service: ServiceName): Sets {
  const { config = {}, unchecked = {} } = settings[service];
  const groups = Object.values(mergeConfiguration(config, unchecked)).flatMap((file) => Object.entries(file));
  const options = groups.flatMap(([group, values]) =>
    Object.entries(values).map(([option, value]) => [`${group}.${option}`, value] as const),
  );
  const given = [...Object.entries(settings[service]), ...options];
  return (key, pattern = /./) =>
    given.some(([name, value]) => name === key && value !== undefined && pattern.test(JSON.stringify(value)));
}

/** Advisories are matched against the lock files, which describe only the images that this project builds. */
function unknownPackageWarnings(settings: Settings): string[] {
  const services = settings.services.filter((service) => !settings.imageRegistry || settings[service].image);
  if (services.length === 0) return [];
  return [
    `the package versions in these images are unknown, so they may lack security fixes (${services.join(", ")})\n` +
      "  fix: run this project's images with genestack:imageRegistry; see docs/configure/images.md",
  ];
}
