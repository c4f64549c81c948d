/** An instance or volume whose record contradicts libvirt, so that using it could destroy data. */
export interface Conflict {
  kind: "instance" | "volume";
  id: string;
  why: string;
}

/** A libvirt domain, with the serial numbers of its disks: Nova sets them to the volumes' IDs. */
interface Attached {
  id: string;
  volumes: string[];
}

/**
 * Volumes that libvirt has attached to an instance without Cinder knowing, and the instances that Cinder has them on instead. The
 * first could be deleted while in use, and a hard reboot of the others would attach them twice.
 *
 * @param attachments each of Cinder's volumes -> the instances of its attachments
 */
export function attachmentConflicts(domains: Attached[], attachments: Record<string, string[]>): Conflict[] {
  const users = new Map<string, string[]>();
  for (const { id, volumes } of domains)
    for (const volume of volumes) users.set(volume, [...(users.get(volume) ?? []), id]);

  return [...users].flatMap(([volume, real]): Conflict[] => {
    // An unknown volume is an orphan.
    const recorded = attachments[volume] ?? real;
    const unrecorded = real.filter((id) => !recorded.includes(id)).join(", ");
    if (unrecorded === "") return [];
    const others = recorded.filter((id) => !real.includes(id));
    return [
      { kind: "volume", id: volume, why: `instance ${unrecorded} uses it` },
      ...others.map((id): Conflict => {
        return { kind: "instance", id, why: `instance ${unrecorded} uses its volume ${volume}` };
      }),
    ];
  });
}

export const textOfConflicts = (conflicts: Conflict[]): string =>
  [
    "Records that contradict libvirt (see docs/recover/orphans.md#conflicts):",
    ...conflicts.map(({ kind, id, why }) => `  ${kind} ${id}: ${why}`),
  ].join("\n");
