import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "./error";

/** Waits until `pending` returns nothing, and fails with what it still returns. */
export type Wait = (what: string, pending: () => Promise<string[]>, minutes?: number) => Promise<void>;

/** @param remedy what the user can do after a timeout */
export function waiter(remedy: string): Wait {
  return async (what, pending, minutes = 10) => {
    const deadline = Date.now() + minutes * 60_000;
    for (let left = await pending(); left.length > 0; left = await pending()) {
      if (Date.now() > deadline)
        throw new UserError(`waited ${minutes} minutes for ${what}`, { why: left.join(", "), remedy });
      await sleep(3000);
    }
  };
}
