import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../error";
import { hasReason } from "./error";

/** Giving up on the status of a Job or pod deletes it, so that limit outlasts a restart of the API server. */
export const retrySeconds = { status: 300, logs: 30, cleanup: 30 };

/** Repeats idempotent kubectl calls until they succeed, the API server refuses them, or `seconds` have passed. */
export async function withRetries<T>(
  work: () => Promise<T>,
  seconds: number,
  signal?: AbortSignal,
): Promise<T> {
  const deadline = Date.now() + seconds * 1000;
  for (let isFirst = true; ; isFirst = false) {
    signal?.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      signal?.throwIfAborted();
      if (Date.now() > deadline || hasReason(error, "Forbidden", "NotFound")) throw error;
      if (isFirst) console.error(`warning: ${messageOf(error)}\nRetrying for up to ${seconds} s...`);
      await sleep(1000);
    }
  }
}
