import { buildGo } from "../../images/tools/go";
import { attempt } from "../../lib/run";
import { trustVariables } from "../authorities";
import { type ProcessorTime, processorTime } from "../node/processor-time";
import type { LoadedCloud } from "./cloud";
import type { LoadOptions } from "./options";

/** What came of an operation that clients repeated side by side: Result in generator/generate.go. */
export interface Result {
  service: string;
  operation: string;
  /** From the begin of the first call to the end of the last one. */
  seconds: number;
  /** Milliseconds of each call that was done as it should be. */
  calls: number[];
  /** Milliseconds of the longest request, whatever came of it. */
  longest: number;
  /** Requests that were answered with status 429 or 503 and Retry-After. */
  refused: number;
  failures: { status: string; count: number; message: string }[];
}

/** A call while nobody else makes any. */
export interface FirstCall {
  service: string;
  milliseconds: number;
  /** Why it came to nothing; empty if it did not. */
  failure: string;
}

type Event =
  | { event: "step" | "begin"; text: string }
  | ({ event: "first" } & FirstCall)
  | ({ event: "result" } & Result);

/** What pods had taken when an operation began and when it had ended. */
export type Measured = Result & { before: ProcessorTime; after: ProcessorTime };

export interface Load {
  measured: Measured[];
  /** Of each service one before the load and one after it. */
  firstCalls: FirstCall[];
  interrupted: boolean;
  /** Why the generator gave up; undefined if it did not. */
  failure?: string;
}

const INTERRUPTED = 130;

/** Has the generator put load on services. It deletes what it makes, after an interrupt as well. */
export async function generateLoad(
  cloud: LoadedCloud,
  { clients, seconds, records }: LoadOptions,
  services: string[],
): Promise<Load> {
  const generator = await buildGo({
    name: "load-generator",
    module: "local/load/generator",
    package: ".",
  });
  const load: Load = { measured: [], firstCalls: [], interrupted: false };
  let before = processorTime();
  const listen = (line: string) => {
    const event = JSON.parse(line) as Event;
    if (event.event === "step" || event.event === "begin") console.log(`    ${event.text}`);
    if (event.event === "begin") before = processorTime();
    if (event.event === "first") load.firstCalls.push(event);
    if (event.event === "result") load.measured.push({ ...event, before, after: processorTime() });
  };
  const { code, stderr } = await attempt(generator, [], {
    // There is a password in it, which arguments would show to everybody on the machine.
    input: JSON.stringify({ ...cloud, clients, seconds, records, services }),
    env: trustVariables(),
    finishes: true,
    line: listen,
  });
  load.interrupted = code === INTERRUPTED;
  if (code !== 0 && !load.interrupted) load.failure = stderr.trim() || `exit code ${code}`;
  return load;
}
