import { basename, join } from "node:path";
import { textOf } from "../../lib/text";
import { podCgroups } from "./cgroups";

/** Seconds of processor time that pods have taken so far. */
export interface ProcessorTime {
  /** Of each pod that is there, by its uid. */
  pods: Record<string, number>;
  /** Of all together, also of those that are gone. */
  all: number;
}

/** Reads the control groups of the pods on this machine, by the names that the kubelet gives them. */
export function processorTime(groups = podCgroups()): ProcessorTime {
  const time: ProcessorTime = { pods: {}, all: 0 };
  for (const group of groups) {
    const seconds = secondsOf(group);
    const uid = /^pod([0-9a-f-]{36})$/.exec(basename(group))?.[1];
    if (seconds === undefined) continue;
    if (uid) time.pods[uid] = seconds;
    if (basename(group) === "kubepods") time.all += seconds;
  }
  return time;
}

/** Undefined in a hierarchy of version 1 that is for something else. */
function secondsOf(group: string): number | undefined {
  const microseconds = /^usage_usec (\d+)$/m.exec(textOf(join(group, "cpu.stat")))?.[1];
  if (microseconds) return Number(microseconds) / 1e6;
  const nanoseconds = textOf(join(group, "cpuacct.usage")).trim();
  return nanoseconds ? Number(nanoseconds) / 1e9 : undefined;
}
