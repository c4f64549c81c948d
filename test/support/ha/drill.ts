import { after } from "node:test";
import { isApiClient } from "../../../local/bench/drills";
import { withClientPriority } from "../../../local/node/cgroups";
import { sleep } from "../../../local/node/process";
import { endpoints, eventually, pulumi } from "../cloud";
import { startApiClients } from "./api-clients";
import { allPodsAreReady } from "./cluster";
import { failures, longestGap, type Loop } from "./loop";
import { servicesAreAtPrimary } from "./one-server";
import { type Outcome, report } from "./outcome";
import { type Publisher, startPublisher } from "./publisher";
import { startWriter, type Writer } from "./writer";

/** A failure, or an act that should not be one. */
export interface Drill {
  title: string;
  act: () => Promise<unknown>;
  /** What the act has done shows in the cluster. */
  detected?: () => Promise<boolean>;
  /** Ends the failure, once the clients are answered again without that. */
  mend?: () => Promise<unknown>;
  /** Seconds after the act within which the clients must be answered again. Default: 300. */
  patience?: number;
  /** Names of clients that may have to wait until it is mended. Default: none. */
  mayWait?: RegExp;
}

// Once for each file, which leaves the stack with the settings that it found.
after(nothingToChange);

/** Runs a drill with all clients, and reports it in a line. */
export const drill = (what: Drill): Promise<Outcome> => withClientPriority(() => runDrill(what));

async function runDrill(what: Drill): Promise<Outcome> {
  const writer = await startWriter();
  const publisher = await startPublisher();
  const clients = await startApiClients(await endpoints("base"));
  const loops = [writer, publisher, publisher.consumer, ...clients];
  try {
    await answeredFor(10, loops, 60);
    const start = Date.now();
    const detected = await failAndMend(what, loops);
    await eventually("all pods are ready", 600, allPodsAreReady);
    await eventually("services are at the primary alone", 120, servicesAreAtPrimary);
    await answeredFor(10, loops, 60);
    await Promise.all(loops.map(({ stop }) => stop()));
    const outcome = { title: what.title, detected, ...(await judge(loops, writer, publisher, start)) };
    report(outcome);
    return outcome;
  } finally {
    await Promise.all(loops.map(({ stop }) => stop()));
  }
}

/** What fails is mended in any case: the next drill begins with it whole. */
async function failAndMend(
  { act, detected, mend, patience = 300, mayWait }: Drill,
  loops: Loop[],
): Promise<number | undefined> {
  const detection = detected ? secondsUntil(detected) : undefined;
  detection?.catch(() => undefined); // it may fail before anyone waits for it
  try {
    await act();
    await answeredFor(
      15,
      loops.filter(({ name }) => !mayWait?.test(name)),
      patience,
    );
    return await detection;
  } finally {
    await mend?.();
  }
}

/** Each distinct error, with the seconds after the fault at which its first and last call began. */
function reasonsOf(client: Loop, start: number): string[] {
  const failed = failures(client, start);
  return [...new Set(failed.map(({ error }) => error))].map((error) => {
    const times = failed
      .filter((call) => call.error === error)
      .map((call) => Math.round((call.start - start) / 1000));
    return `${client.name}, ${times[0]} to ${times.at(-1)} s: ${error}`;
  });
}

async function judge(loops: Loop[], writer: Writer, publisher: Publisher, start: number) {
  const reasons = (of: Loop[]) => of.flatMap((one) => reasonsOf(one, start));
  const byName = <T>(value: (loop: Loop) => T) =>
    Object.fromEntries(loops.map((one): [string, T] => [one.name, value(one)]));
  return {
    gaps: byName((one) => longestGap(one, start)),
    failed: byName((one) => failures(one, start).length),
    errors: reasons(loops),
    failedApiCalls: reasons(loops.filter(({ name }) => isApiClient(name))),
    lost: { writes: (await writer.lost()).length, publishes: (await publisher.lost()).length },
  };
}

/** No setting of the stack's undoes what a failover has done. */
async function nothingToChange(): Promise<void> {
  const { code, stdout, stderr } = await pulumi(["preview", "--expect-no-changes"], {}, "base");
  if (code !== 0) throw new Error(`the stack wants changes:\n${stdout}\n${stderr}`);
}

/**
 * Waits until every client has been answered, and only answered, for some seconds. Answers from before this call do not
 * count: just after a fault, its calls hang and have not failed yet.
 */
async function answeredFor(seconds: number, loops: Loop[], limit: number): Promise<void> {
  const earliest = Date.now();
  const end = earliest + limit * 1000;
  for (;;) {
    await sleep(1);
    const since = Date.now() - seconds * 1000;
    const waiting = loops.filter(
      (one) => failures(one, since).length > 0 || !one.calls.some(({ start }) => start >= since),
    );
    if (waiting.length === 0 && since >= earliest) return;
    if (Date.now() > end)
      throw new Error(
        waiting.map(({ name, calls }) => `${name}: ${calls.at(-1)?.error ?? "no answer"}`).join("\n"),
      );
  }
}

/** Seconds until something is true, looked at every half second; it may fail to be known meanwhile. */
async function secondsUntil(check: () => Promise<boolean>): Promise<number> {
  const limit = 300;
  const start = Date.now();
  while (!(await check().catch(() => false))) {
    if (Date.now() - start > limit * 1000) throw new Error(`not seen within ${limit} s`);
    await sleep(0.5);
  }
  return (Date.now() - start) / 1000;
}
