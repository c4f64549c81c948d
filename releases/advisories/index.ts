import { apiPorts } from "../services";
import { lockedVersion } from "./locks";
import { advisories, type Advisory, type Sets } from "./table";

/** Whether a version is in one of an advisory's ranges, such as ">=14.0.0 <27.0.2, ==28.0.0". */
export function isAffected(version: string, ranges: string): boolean {
  const satisfies = (bound: string): boolean => {
    const [, operator, limit] = /^([<>=]+)(.+)$/.exec(bound)!;
    const order = version.localeCompare(limit!, "en", { numeric: true });
    return operator!.includes(order < 0 ? "<" : order > 0 ? ">" : "=");
  };
  return ranges.split(", ").some((range) => range.split(" ").every(satisfies));
}

/** The advisories that affect the locked packages of a service. */
function advisoriesOf(service: string, release: string): Advisory[] {
  return advisories
    .filter((advisory) => (advisory.service ? advisory.service === service : service in apiPorts))
    .filter((advisory) => {
      const version = lockedVersion(service, release, advisory.package ?? service);
      return version !== undefined && isAffected(version, advisory.affected);
    });
}

/** The scripts that close those advisories. */
export const wrappersOf = (service: string, release: string): string[] =>
  advisoriesOf(service, release).flatMap(({ wrapper }) => wrapper ?? []);

/** The IDs of those that no wrapper closes, and that the stack's settings expose. */
export const openAdvisories = (service: string, release: string, sets: Sets): string[] =>
  advisoriesOf(service, release)
    .filter(({ wrapper, onlyIf }) => !wrapper && (onlyIf?.(sets) ?? true))
    .map(({ id }) => id);
