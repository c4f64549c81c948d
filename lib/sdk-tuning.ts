import { createRequire } from "node:module";
import * as pulumi from "@pulumi/pulumi";
import { installStructCodec } from "./struct-codec";

/**
 * Halves the CPU time of a program with a cloud. It changes Pulumi's SDK for the whole process, so only a program's entry point
 * should call it. With PULUMI_DEBUG_PROMISE_LEAKS, the SDK keeps its aids to debugging.
 */
export function tuneSdk(): void {
  installStructCodec();
  if (process.env.PULUMI_DEBUG_PROMISE_LEAKS) return;
  const sdk = createRequire(__filename);
  // Five requests to the engine for each resource, one after the other.
  sdk("@pulumi/pulumi/log").debug = async (): Promise<void> => undefined;
  // The state would store the stack trace of each resource, with the paths of the machine that last updated it.
  Object.assign(pulumi.Resource, { stackTrace: () => [] });
  // The SDK formats a stack trace for each of its promises, in case it leaks.
  const promises = sdk("@pulumi/pulumi/runtime/debuggable");
  const { debuggablePromise } = promises;
  promises.debuggablePromise = (...args: unknown[]): unknown => {
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
      return debuggablePromise(...args);
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  };
}
