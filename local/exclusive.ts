import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { messageOf, UserError } from "../lib/error";
import { state } from "../lib/paths";
import { livingProcess, processId } from "../lib/process-id";

// Outside the state directory, which some commands delete or move while they hold the lock.
const file = `${state}.lock`;

/**
 * Runs `work` while no other command of this checkout may change its cluster; a killed owner does not block.
 *
 * @param command as it was called, such as "make up"
 */
export async function exclusively<T>(command: string, work: () => Promise<T>): Promise<T> {
  mkdirSync(state, { recursive: true });
  const own = JSON.stringify({ command, ...processId(process.pid) });
  try {
    writeFileSync(file, own, { flag: "wx" });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST")
      throw new UserError(`cannot write ${file}`, {
        why: messageOf(error),
        remedy: "run it as root, and check the free disk space",
      });
    const owner = livingProcess(file);
    if (owner)
      throw new UserError(`\`${commandIn(file)}\` is running in this checkout`, {
        why: `process ${owner.pid}`,
        remedy: "wait for it, or stop it",
      });
    writeFileSync(file, own);
  }
  const release = () => rmSync(file, { force: true });
  process.once("exit", release);
  try {
    return await work();
  } finally {
    process.removeListener("exit", release);
    release();
  }
}

const commandIn = (file: string) => (JSON.parse(readFileSync(file, "utf8")) as { command: string }).command;
