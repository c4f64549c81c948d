import { setTimeout as sleep } from "node:timers/promises";
import { messageOf, UserError } from "./error";

/** Returns what is not done yet. */
type Pending = () => Promise<string[]>;

/**
 * Polls until nothing is pending or `seconds` have passed, and returns what is left. Only the first poll may throw: a later
 * error, as from a restart of the API server, counts as pending.
 */
export async function poll(pending: Pending, seconds: number): Promise<string[]> {
  const deadline = Date.now() + seconds * 1000;
  let left = await pending();
  while (left.length > 0 && Date.now() < deadline) {
    await sleep(3000);
    left = await pending().catch((error: unknown) => [messageOf(error)]);
  }
  return left;
}

/** Waits until `pending` returns nothing, and fails with what it still returns. */
export type Wait = (what: string, pending: Pending, minutes?: number) => Promise<void>;

/** @param remedy what the user can do after a timeout */
export function waiter(remedy: string): Wait {
  return async (what, pending, minutes = 10) => {
    const left = await poll(pending, minutes * 60);
    if (left.length > 0)
      throw new UserError(`waited ${minutes} minutes for ${what}`, { why: left.join(", "), remedy });
  };
}
