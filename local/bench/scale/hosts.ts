import { waiter } from "../../../lib/wait";

/** The names of the hosts that grow a simulation from one size to another. */
export const hostsBetween = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, index) => `simulated-${from + index}`);

/** If more hosts start at once, two cores are too busy for their heartbeats. */
const batchSize = 20;

export function* batchesOf(hosts: string[]): Generator<string[]> {
  for (let start = 0; start < hosts.length; start += batchSize) yield hosts.slice(start, start + batchSize);
}

export const waitFor = waiter("run the benchmark on an idle machine, or on one with more CPUs");
