import { isDeepStrictEqual } from "node:util";

/** A resource in `pulumi preview --json`. Secrets are hidden. */
export interface State {
  type: string;
  inputs?: object;
  retainOnDelete?: boolean;
}

/** A step in `pulumi preview --json --show-sames`. */
export interface Step {
  op: string;
  urn: string;
  oldState?: State;
  newState?: State;
  /** By property path. */
  detailedDiff?: Record<string, unknown> | null;
}

/** What an update would do, or why it would not. */
export interface Outcome {
  steps: Step[];
  failure?: string;
  /** Whether the program has refused, as opposed to Pulumi, which may lack the stack or its passphrase. */
  isRefused?: boolean;
}

export const isChange = (step: Step): boolean =>
  ["create", "update", "replace", "delete"].includes(step.op) &&
  !(step.op === "update" && (isProvider(step.urn) || repeatsMetadata(step)));

/** Its update changes no object. One is pending after a command that forced patches (update/apply.ts). */
const isProvider = (urn: string): boolean => urn.includes("::pulumi:providers:");

/**
 * Labels and annotations do not raise an object's generation, by which the Kubernetes provider detects a stale cache. It can
 * therefore record the object from before such an update, and plan that update again.
 */
function repeatsMetadata({ oldState, newState, detailedDiff }: Step): boolean {
  const paths = Object.keys(detailedDiff ?? {});
  return (
    paths.length > 0 &&
    paths.every((path) => /^metadata\.(labels|annotations)\b/.test(path)) &&
    isDeepStrictEqual(oldState?.inputs, newState?.inputs)
  );
}
