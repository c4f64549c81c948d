import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { crashCheck, type TestFile } from "./files";
import { matching } from "./select";

/* Each list is in the notation of TESTS, and in the order in which its files run. */

/** What `make test` runs. */
const standardSet = [
  "lint",
  "test/unit/",
  "golden/stacks.",
  "golden/invariants.",
  "e2e/1-instance.",
  "e2e/1-verify.",
  "e2e/5-restore-service.",
  crashCheck,
];

/** Each runs on one cloud, and takes less than two hours with its set-up. */
export const scenarios = {
  services: [
    "services/advisories.",
    "services/all.",
    "services/backends.",
    "services/catalog.",
    "services/growth.",
    "services/logins.",
    "services/related.",
    "services/roles.",
    "services/schedules.",
    "services/slow-clients.",
    "e2e/1-instance.",
    "e2e/1-least-privilege.",
    "services/settings.",
    "services/tempest.",
    "services/shutdown.",
    "services/reconfigured.",
  ],
  use: [
    "e2e/1-status.",
    "e2e/1-capacity.",
    "e2e/1-core.",
    "e2e/1-dashboard-actions.",
    "e2e/1-dashboards.",
    "e2e/1-horizon-sessions.",
    "e2e/1-interrupted-defaults.",
    "e2e/1-least-privilege.",
    "e2e/1-names.",
    "e2e/1-node-blockers.",
    "e2e/1-open-files.",
    "e2e/1-requests.",
    "e2e/1-scale-down-guard.",
    "e2e/1-secret-purge.",
    "e2e/1-servers.",
    "e2e/1-services.",
    "e2e/1-uplinks.",
    "e2e/1-volume-purge.",
    "e2e/4-cell-outage.",
    "e2e/4-isolation.",
    "e2e/4-keystone-timeout.",
    "e2e/4-neutron-rollout.",
    "e2e/4-ovn-loss.",
  ],
  change: [
    "e2e/2-",
    "conformance/objects.",
    "e2e/3-removed-settings.",
    "e2e/3-changes.",
    "e2e/3-external-users.",
    "e2e/3-network-types.",
    "e2e/3-storage-class.",
  ],
  restore: ["images/safeguards", "e2e/5-restore.", "drills/6-lost-cluster."],
  upgrade: [
    "e2e/1-horizon-compress.",
    "e2e/3-failed-update.",
    "drills/6-reverted-upgrade.",
    "drills/9-upgrade.",
  ],
  compute: ["drills/8-compute."],
  ha: ["ha/1-database.", "ha/2-", "ha/3-", "ha/4-", "ha/5-", "ha/7-"],
};

const inOrder = (files: TestFile[], patterns: string[]): TestFile[] =>
  patterns.flatMap((pattern) => matching(files, [pattern]));

export const standardFiles = (files: TestFile[]): TestFile[] => inOrder(files, standardSet);

export function scenarioFiles(files: TestFile[], name: string): TestFile[] {
  const names = Object.keys(scenarios);
  if (!names.includes(name))
    throw new UserError(`unknown scenario "${name}"${didYouMean(name, names)}`, {
      remedy: `one of ${names.join(", ")}`,
    });
  return inOrder(files, [...scenarios[name as keyof typeof scenarios], crashCheck]);
}

/** The files of neither `make test` nor a scenario. */
export function periodicFiles(files: TestFile[]): TestFile[] {
  const others = new Set(inOrder(files, [...standardSet, ...Object.values(scenarios).flat()]));
  return files.filter((file) => !others.has(file));
}
