/** The reasons for which a test may be skipped. Any other skip fails the run. */
const acceptedReasons = [
  // The OpenStack-Helm charts are not part of this repository.
  "OPENSTACK_HELM names no folder of charts",
  // These tests are about the stand-ins of local/pulumi.
  "Pulumi's official plugins are installed",
];

/** The lines of a TAP report about tests that were skipped for another reason, or are marked as to do. */
export function unlistedSkips(tap: string): string[] {
  return [...tap.matchAll(/^ *(?:not )?ok \d+ - (.* # (?:SKIP|TODO) ?(.*))$/gm)]
    .filter(([, , reason]) => !acceptedReasons.includes(reason!))
    .map(([, line]) => line!);
}
