import { holderVariable } from "../lib/cloud-lock";
import { holdLock } from "../lib/cloud-lock-holder";

/**
 * Runs `work` while no other command or update can change the cloud.
 *
 * @param command names the holder in the errors of other commands: "node drain compute-7"
 */
export async function withCloudLock<T>(command: string, work: () => Promise<T>): Promise<T> {
  const lock = await holdLock(`genestack ${command}`, [], (message) => console.error(`warning: ${message}`));
  if (!lock) return work();
  process.env[holderVariable] = lock.holder;
  try {
    return await work();
  } finally {
    delete process.env[holderVariable];
    lock.release();
  }
}
