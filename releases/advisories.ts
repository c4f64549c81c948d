import type { Component } from "./versions";

/**
 * Advisory -> the newest release whose latest package is known to be affected. All date back to 2024.1 or earlier.
 * A selection from https://security.openstack.org/ossalist.html, not the complete list.
 */
const affectedThrough: Partial<Record<Component, Record<string, string>>> = {
  cinder: { "OSSA-2026-045": "2025.1" },
  glance: { "OSSA-2026-004": "2024.1", "OSSA-2026-038": "2025.1" },
  ironic: { "OSSA-2026-008": "2024.1", "OSSA-2026-010": "2024.1", "OSSA-2026-012": "2024.2" },
  keystone: {
    "OSSA-2026-005": "2024.1",
    "OSSA-2026-007": "2024.1",
    "CVE-2026-42999": "2024.1",
  },
  nova: { "OSSA-2026-002": "2024.1", "CVE-2026-46448": "2024.2" },
  skyline: { "OSSA-2026-006": "2024.1" },
};

export const advisoriesOf = (service: Component, release: string): string[] =>
  Object.entries(affectedThrough[service] ?? {})
    .filter(([, newest]) => release <= newest)
    .map(([id]) => id);
