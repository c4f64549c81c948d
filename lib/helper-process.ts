import { spawn } from "node:child_process";
import { mkdtempSync } from "node:fs";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A local server that does not keep this process alive, and does not outlive it. */
export interface Helper {
  /** Only this user can enter it. It is removed when the server ends. */
  folder: string;
  /** What the server prints once it listens. Rejects if it ends before that. */
  greeting: Promise<string>;
  stop: () => void;
}

/** The input ends even if this process is killed. */
const script = 'exec 3<&0; { cat <&3; kill $$; rm -r "$0"; } >/dev/null 2>&1 & exec "$@"';

export function startHelper(commandFor: (folder: string) => string[]): Helper {
  const folder = mkdtempSync(join(tmpdir(), "genestack-helper-"));
  const command = commandFor(folder);
  const child = spawn("sh", ["-c", script, folder, ...command], { stdio: ["pipe", "pipe", "ignore"] });
  const greeting = new Promise<string>((resolve, reject) => {
    child.stdout.setEncoding("utf8").once("data", resolve);
    child.once("error", reject).once("exit", () => reject(new Error(`${command[0]} has ended`)));
  });
  const release = (): void => {
    for (const handle of [child, child.stdin, child.stdout]) (handle as Socket).unref();
  };
  greeting.then(release, release);
  return { folder, greeting, stop: () => child.stdin.end() };
}
