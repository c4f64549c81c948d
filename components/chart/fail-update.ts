import * as pulumi from "@pulumi/pulumi";
import { messageOf, UserError } from "../../lib/error";

/** Whether the Automation API runs the program in its caller's process. The runner, @pulumi/pulumi/cmd/run, sets that variable. */
const isInline = (): boolean =>
  pulumi.runtime.getEngine() !== undefined && !process.env.PULUMI_NODEJS_MONITOR;

/**
 * Rethrows an asynchronous error. The SDK reports an inline program as finished despite one, so the engine would delete whatever
 * was not registered; or it waits forever for those registrations (LanguageServer.run, still in 3.280).
 */
export async function failUpdate(error: unknown): Promise<never> {
  // Once the stack's outputs are known, the runner prints the stack trace of any error.
  if (error instanceof UserError) error.stack = error.message;
  if (isInline()) {
    await pulumi.log.error(messageOf(error));
    // There is no such function. Unlike a failed step, a failed call stops the engine under --continue-on-error and --target too.
    await new Promise((resolve) => pulumi.runtime.call("pulumi:genestack:abort", {}).apply(resolve));
  }
  throw error;
}
