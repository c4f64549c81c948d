import { openAdvisories } from "../../releases/advisories";
import type { Sets } from "../../releases/advisories/table";
import { ownOpenstack } from "../../releases/image-table";
import { maintenanceOf } from "../../releases/maintenance";
import { releaseOf } from "../../releases/selection";
import { versions } from "../../releases/versions";
import type { Spec } from "../../settings/footprints";
import type { ServiceName, Settings } from "../../settings/schema";
import { imageOf } from "../service/cloud-spec";
import { mergeConfiguration } from "../service/configuration";
import { defineCheck, type Finding, warning } from "../live/check";

export function supportWarnings(settings: Settings, today: Date): Finding[] {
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

const unmaintainedWarning = (release: string, services: ServiceName[]): Finding =>
  warning(
    `OpenStack ${release} no longer gets security fixes (${services.join(", ")})`,
    "see docs/operate/upgrade-openstack.md#choose-a-release",
  );

const untestedWarning = (release: string, services: ServiceName[]): Finding =>
  warning(
    `this project has never run OpenStack ${release} (${services.join(", ")})`,
    "try it on a test cloud first; only a restore can undo a schema migration",
  );

function advisoryWarnings(settings: Settings): Finding[] {
  const lines = settings.services.flatMap((service) => {
    const ids = openAdvisories(service, releaseOf(settings, service), setsOf(settings, service));
    // Its JavaScript bundle predates the fix, whatever the package's version. images/skyline.sh patches our own images.
    if (imageOf(settings, service).includes("airshipit/skyline")) ids.unshift("OSSA-2026-006");
    return ids.length > 0 ? [`${service}: ${ids.join(", ")}`] : [];
  });
  if (lines.length === 0) return [];
  const remedy = "upgrade, or remove the setting that exposes one; see docs/develop/advisories.md";
  return [warning(["these security advisories are open", ...lines].join("\n  "), remedy)];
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
function unknownPackageWarnings(settings: Settings): Finding[] {
  const services = settings.services.filter((service) => !settings.imageRegistry || settings[service].image);
  if (services.length === 0) return [];
  return [
    warning(
      `the package versions in these images are unknown, so they may lack security fixes (${services.join(", ")})`,
      "run this project's images with genestack:imageRegistry; see docs/configure/images.md",
    ),
  ];
}

export const releaseSupport = defineCheck({
  id: "release-support",
  ensures: "The releases are maintained and tested",
  isAdvice: true,
  needs: [],
  run: (_, { settings }: Spec) => supportWarnings(settings, new Date()),
});

export const advisories = defineCheck({
  id: "advisories",
  ensures: "No security advisory is open",
  isAdvice: true,
  needs: [],
  run: (_, { settings }: Spec) => [...advisoryWarnings(settings), ...unknownPackageWarnings(settings)],
});
