import type { KubeObject } from "../../lib/kube/objects";
import type { Facts } from "./facts";

export interface Finding {
  what: string;
  remedy: string;
  /** Which updates it stops. A later update is one of a cloud that already has volumes. */
  blocks: "a first update" | "a later update" | "every update" | "nothing";
  /** Whether later updates warn of it too. Default: only the first one does. */
  warnsAlways?: true;
}

/** A finding that stops nothing, and of which every update warns. */
export const warning = (what: string, remedy: string): Finding => ({
  what,
  remedy,
  blocks: "nothing",
  warnsAlways: true,
});

/** What a check can ask for. */
export interface Inputs extends Facts {
  /** The stack's name, for commands in remedies. */
  stack: string;
  /** The objects of the services and of OVN, with the selectors and tolerations of `genestack:nodes`. */
  rendered: KubeObject[];
  /** Whether a program's own transformations may still change them. */
  isTransformed: boolean;
  /** The cloud's objects in the stack's state. */
  recorded: KubeObject[];
}

export type Input = keyof Inputs;

/** It reads and judges, and never changes anything. */
export interface Check<Spec = unknown, Needed extends Input = Input, Used extends Input = Input> {
  /** Names its findings. Users write it into `genestack:skipChecks`, so it must not change. */
  id: string;
  /** What holds if it has no finding, for docs/reference/checks.md and `genestack status`. */
  ensures: string;
  /** Such a check cannot be skipped. */
  guardsData?: true;
  /** Whether `genestack check` succeeds in spite of its findings. */
  isAdvice?: true;
  /** Default: always. */
  applies?: (spec: Spec) => boolean;
  /** Without any of these, it does not run. */
  needs: readonly Needed[];
  /** It gets these if the caller has them. */
  uses?: readonly Used[];
  run: (
    inputs: Pick<Inputs, Needed> & Partial<Pick<Inputs, Used>>,
    spec: Spec,
  ) => Finding[] | Promise<Finding[]>;
}

/** Lets the compiler verify that a check reads only the inputs that it names. */
export const defineCheck = <Spec, Needed extends Input = never, Used extends Input = never>(
  check: Check<Spec, Needed, Used>,
): Check<Spec> => check as unknown as Check<Spec>;
