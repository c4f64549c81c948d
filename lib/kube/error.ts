import { UserError } from "../error";

/** What kubectl prints -> the reason. The first match counts. */
const reasons = {
  // kubectl says the latter while its discovery cache still has the kind.
  NoSuchKind: /doesn't have a resource type|could not find the requested resource/,
  NotFound: /\(NotFound\)/,
  Forbidden: /\(Forbidden\)/,
  Conflict: /\((Conflict|AlreadyExists)\)/,
  Unreachable: /Unable to connect to the server|connection to the server .* was refused|must be logged in/,
};
export type Reason = keyof typeof reasons | "Other";

/** A failed call of kubectl. */
export class KubeError extends UserError {
  constructor(
    readonly reason: Reason,
    what: string,
    readonly detail: { why: string; remedy?: string },
    /** What it had printed until then. */
    readonly stdout = "",
  ) {
    super(what, detail);
  }
}

export const hasReason = (error: unknown, ...wanted: Reason[]): error is KubeError =>
  error instanceof KubeError && wanted.includes(error.reason);

export const unreachable = (
  why: string,
  remedy = "check KUBECONFIG, and the output of `kubectl get nodes`",
): KubeError => new KubeError("Unreachable", "the cluster cannot be read", { why, remedy });

export const noAnswer = (seconds: number | undefined): KubeError =>
  unreachable(`kubectl got no answer within ${seconds} s`);

/** @param command such as `get pods` */
export function errorOf(command: string, stderr: string, stdout: string): KubeError {
  const [reason = "Other"] = Object.entries(reasons).find(([, pattern]) => pattern.test(stderr)) ?? [];
  const lines = stderr.trim().split("\n");
  if (reason === "Unreachable") return unreachable(lines.at(-1)!);
  const why = lines.slice(-8).join("\n  ");
  return new KubeError(reason as Reason, `kubectl ${command} failed`, { why }, stdout);
}
