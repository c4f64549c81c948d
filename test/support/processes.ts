import { readdirSync, readFileSync } from "node:fs";
import { state } from "../../lib/paths";

/** Empty once the process has ended. */
function read(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, "utf8").replaceAll("\0", " ");
  } catch {
    return "";
  }
}

/** A pod's ancestor is a containerd shim with a socket in .genestack, and Pulumi has its state there. */
function isOurs(pid: number): boolean {
  if (pid <= 1 || pid === process.pid) return false;
  if (read(pid, "cmdline").includes(`${state}/`)) return true;
  if (read(pid, "environ").includes(`PULUMI_BACKEND_URL=file://${state}/`)) return true;
  return isOurs(Number(/^PPid:\s+(\d+)/m.exec(read(pid, "status"))?.[1] ?? 0));
}

/** The processes of this checkout's cluster whose command line matches. */
export const pidsOf = (pattern: RegExp): number[] =>
  readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => pattern.test(read(pid, "cmdline")) && isOurs(pid));

/** The lowest soft limit of open files among the processes that match. NaN if there are none. */
export function openFilesLimit(pattern: RegExp): number {
  const limits = pidsOf(pattern).map((pid) => Number(/open files +(\d+)/.exec(read(pid, "limits"))?.[1]));
  return limits.length > 0 ? Math.min(...limits) : NaN;
}
