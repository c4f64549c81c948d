import type { Component } from "./versions";

/**
 * The releases that a service runs, one after the other, on its way to a newer one; none where it is not newer. Only a year's
 * first release may leave one out: https://governance.openstack.org/tc/resolutions/20220210-release-cadence-adjustment.html
 */
export function upgradePath(from: string, to: string): string[] {
  if (from >= to) return [];
  const next = `${parseInt(from, 10) + 1}.1`;
  return next < to ? [next, ...upgradePath(next, to)] : [to];
}

/** What is wrong with an upgrade in one step, if anything. */
export function skippedRelease(
  service: string,
  from: string,
  to: string,
): { what: string; remedy: string } | undefined {
  const between = upgradePath(from, to).slice(0, -1);
  if (between.length === 0) return undefined;
  return {
    what: `${service} cannot be upgraded from ${from} to ${to} in one step`,
    remedy: `upgrade to ${between.join(", then ")} first; \`genestack upgrade ${to}\` lists the steps`,
  };
}

/** A service follows those that it calls. Neutron and Nova, whose tables do not go back, have a step each. */
const first: Component[][] = [
  ["keystone"],
  ["barbican", "glance", "placement"],
  ["cinder"],
  ["neutron"],
  ["ironic"],
  ["nova"],
];
const last: Component[] = ["horizon", "skyline"];

/** One change of a stack file, and one `pulumi up`. */
export interface UpgradeStep {
  services: Component[];
  release: string;
}

/** From the releases of today to one for all; services that have it or a newer one stay. */
export function upgradeSteps(today: Partial<Record<Component, string>>, target: string): UpgradeStep[] {
  const services = Object.keys(today) as Component[];
  const others = services.filter((service) => ![...first.flat(), ...last].includes(service));
  const pathOf = (service: Component) => upgradePath(today[service] ?? target, target);
  return [...new Set(services.flatMap(pathOf))]
    .sort()
    .flatMap((release) =>
      [...first, others, last]
        .map((group) => ({ services: group.filter((service) => pathOf(service).includes(release)), release }))
        .filter(({ services }) => services.length > 0),
    );
}
