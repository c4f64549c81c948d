/** Something that a cluster lacks. */
export interface Finding {
  what: string;
  remedy: string;
  /** Which updates it stops. A later update is one of a cloud that already has volumes. */
  blocks: "a first update" | "a later update" | "every update" | "nothing";
  /** Whether later updates warn of it too. Default: only the first one does. */
  warnsAlways?: true;
}

/** One line for each, with its remedy. */
export const textOf = (findings: Finding[]): string =>
  findings.map(({ what, remedy }) => `\n  - ${what}\n    fix: ${remedy}`).join("");
