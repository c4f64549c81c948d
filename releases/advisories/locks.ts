import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { requirements } from "../../lib/paths";

const locks = new Map<string, Map<string, string>>();

function readLock(name: string): Map<string, string> {
  const path = join(requirements, `${name}.txt`);
  const pins = existsSync(path) ? [...readFileSync(path, "utf8").matchAll(/^([\w.-]+)==(\S+)/gm)] : [];
  return new Map(pins.map(([, pinned, version]) => [pinned!, version!]));
}

/** The version of a Python package in a service's lock file. Undefined if the release has no lock file or no such package. */
export function lockedVersion(service: string, release: string, name: string): string | undefined {
  const lock = service === "skyline" ? `skyline-${release}` : release;
  if (!locks.has(lock)) locks.set(lock, readLock(lock));
  return locks.get(lock)!.get(name);
}
