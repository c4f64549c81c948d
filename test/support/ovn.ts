import { kubectl, namespace } from "./cloud";

const command = ["ovn-nbctl", "--no-leader-only", "--db=unix:/run/ovn/db.sock"];

/** Runs ovn-nbctl on the first replica of the northbound database. */
export const nbctl = (...args: string[]) =>
  kubectl("exec", "-n", namespace, "ovn-nb-0", "--", ...command, ...args);
