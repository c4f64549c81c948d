/** The last day on which a release of OpenStack gets fixes: https://releases.openstack.org */
const maintainedUntil: Record<string, string> = {
  "2024.2": "2026-04-29",
  "2025.1": "2026-10-02",
  "2025.2": "2027-04-28",
  "2026.1": "2027-10-27",
};

/** That day; "over" where it has passed, undefined where it is not known. */
export function maintenanceOf(release: string, today: Date = new Date()): string | undefined {
  const [first = ""] = Object.keys(maintainedUntil);
  const end = maintainedUntil[release];
  if (end === undefined) return release < first ? "over" : undefined;
  return end < today.toISOString().slice(0, 10) ? "over" : end;
}

/** The newest release that is known here. */
export const newestRelease = "2026.2";
