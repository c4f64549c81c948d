import { alignedTable } from "../../lib/table";
import type { FirstCall, Load, Measured } from "./generator";
import { type PodState, restartsSince } from "./pods";

/** Milliseconds that no request may take: the 240 s that it may be queued, and 5 s for the response. */
const longest = 245_000;

/** The value that half of the others do not exceed; undefined where there are none. */
export function median(values: number[]): number | undefined {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.ceil(sorted.length / 2) - 1];
}

const inSeconds = (milliseconds: number | undefined) =>
  milliseconds === undefined ? "-" : (milliseconds / 1000).toFixed(2);

/** A row for each operation; docs/develop/load-tests.md explains the columns. */
export function operationsTable(measured: Measured[], pods: PodState[]): string {
  const header = [
    "service",
    "operation",
    "calls/s",
    "median s",
    "worst s",
    "request s",
    "refused",
    "failed",
    "own CPU s",
    "all CPU s",
  ];
  const rows = measured.map((one) => {
    const { service, operation, seconds, calls } = one;
    const perThousand = (time: number) =>
      calls.length > 0 ? ((time / calls.length) * 1000).toFixed(1) : "-";
    return [
      service,
      operation,
      (calls.length / seconds).toFixed(1),
      inSeconds(median(calls)),
      inSeconds(calls.length > 0 ? calls.reduce((worst, time) => Math.max(worst, time)) : undefined),
      inSeconds(one.longest),
      String(one.refused),
      String(one.failures.reduce((sum, { count }) => sum + count, 0)),
      perThousand(ownTime(one, pods)),
      perThousand(one.after.all - one.before.all),
    ];
  });
  return alignedTable(header, rows, 2);
}

/** Seconds of processor time that the pods of the operation's service took. */
function ownTime({ service, before, after }: Measured, pods: PodState[]): number {
  const uids = new Set(pods.filter((pod) => pod.service === service).map(({ uid }) => uid));
  return [...uids].reduce((sum, uid) => sum + (after.pods[uid] ?? 0) - (before.pods[uid] ?? 0), 0);
}

/** A row for each service that had load, and one for all other pods: whether they are as they were before. */
export function servicesTable(load: Load, before: PodState[], after: PodState[]): string {
  const services = [...new Set(load.firstCalls.map(({ service }) => service))];
  const row = (name: string, pods: PodState[], calls: FirstCall[]) => [
    name,
    `${pods.filter(({ ready }) => ready).length} of ${pods.length}`,
    String(pods.reduce((sum, pod) => sum + restartsSince(before, pod), 0)),
    inSeconds(calls[0]?.milliseconds),
    inSeconds(calls[1]?.milliseconds),
  ];
  return alignedTable(
    ["service", "pods ready", "restarts", "first call before s", "after s"],
    [
      ...services.map((name) =>
        row(
          name,
          after.filter(({ service }) => service === name),
          load.firstCalls.filter(({ service }) => service === name),
        ),
      ),
      row(
        "others",
        after.filter(({ service }) => !services.includes(service)),
        [],
      ),
    ],
  );
}

/** What should not have happened, a line each. */
export function faults(load: Load, before: PodState[], after: PodState[]): string[] {
  return [
    ...(load.failure ? [`the load generator gave up: ${load.failure}`] : []),
    ...load.measured.flatMap((one) => [
      ...one.failures.map(
        ({ status, count, message }) =>
          `${one.service}, ${one.operation}: ${count} failed with ${status}, the first one: ${message}`,
      ),
      ...(one.longest > longest
        ? [`${one.service}, ${one.operation}: a request took ${inSeconds(one.longest)} s`]
        : []),
    ]),
    ...load.firstCalls
      .filter(({ failure }) => failure)
      .map(({ service, failure }) => `${service}, a single call: ${failure}`),
    ...after.filter(({ ready }) => !ready).map(({ name }) => `the pod ${name} is not ready`),
    ...after
      .filter((pod) => restartsSince(before, pod) > 0)
      .map((pod) => `restarts of the pod ${pod.name}: ${restartsSince(before, pod)}`),
  ];
}
