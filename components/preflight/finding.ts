/** Something that a cluster lacks. */
export interface Finding {
  what: string;
  remedy: string;
  /** What would fail for it. Of a cloud that runs, a first update has long ended well. */
  blocks: "a first update" | "every update" | "nothing";
}

/** One line for each, with its remedy. */
export const textOf = (findings: Finding[]): string =>
  findings.map(({ what, remedy }) => `\n  - ${what}\n    fix: ${remedy}`).join("");
