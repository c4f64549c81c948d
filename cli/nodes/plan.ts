export interface Step {
  title: string;
  details?: string[];
  run: () => Promise<unknown>;
}

export interface Plan {
  steps: Step[];
  /** With any of these, nothing is changed. */
  blockers: string[];
  /** What the steps do not move, or affect outside the cloud. */
  warnings: string[];
}

export const join = (...plans: Partial<Plan>[]): Plan => ({
  steps: plans.flatMap(({ steps = [] }) => steps),
  blockers: plans.flatMap(({ blockers = [] }) => blockers),
  warnings: plans.flatMap(({ warnings = [] }) => warnings),
});
