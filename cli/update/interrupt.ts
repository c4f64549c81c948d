import { interruptChildren } from "../../lib/run";
import { Interrupted } from "../command";

const signals = ["SIGINT", "SIGTERM"] as const;

const ignore = (): void => undefined;

/** Lets the rest of the current `interruptible` survive a lost SSH connection. Call it after the last prompt. */
export function ignoreHangup(): void {
  process.on("SIGHUP", ignore);
}

/** Passes Ctrl-C on to Pulumi and outlives it, so that it can write its state and release its lock. */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const interrupt = (): void => {
    controller.abort(new Interrupted("interrupted; nothing was changed"));
    interruptChildren();
  };
  for (const name of signals) process.on(name, interrupt);
  try {
    return await work(controller.signal);
  } finally {
    for (const name of signals) process.off(name, interrupt);
    process.off("SIGHUP", ignore);
  }
}
