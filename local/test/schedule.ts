import { UserError } from "../../lib/error";
import type { TestFile } from "./files";
import { needs } from "./levels";
import type { Results } from "./results";
import { byFixture } from "./select";

/* Which files run next, by their recorded results. */

/** Below two hours, because durations vary. */
const slotMinutes = 100;

/** A failure may have ended early. */
function minutesOf({ name, minutes }: TestFile, results: Results): number {
  const last = results.get(name);
  if (!last) return minutes;
  return last.passed ? last.seconds / 60 : Math.max(minutes, last.seconds / 60);
}

const sum = (numbers: number[]): number => numbers.reduce((total, number) => total + number, 0);

/** How long these files take in this order, with their fixtures. */
export const totalMinutes = (files: TestFile[], results: Results): number =>
  sum(files.map((file) => minutesOf(file, results))) +
  sum(byFixture(files).map(([first]) => needs[first!.needs]));

/** Failed files, then those that have never run, and then the others from the oldest pass on. */
export function byUrgency(files: TestFile[], results: Results): TestFile[] {
  const rank = ({ name }: TestFile): number => {
    const last = results.get(name);
    if (!last) return 1;
    return last.passed ? Date.parse(last.date) : 0;
  };
  return [...files].sort((a, b) => rank(a) - rank(b));
}

/** The first files, as many as fit into a slot, and at least one. */
export function firstSlot(files: TestFile[], results: Results): TestFile[] {
  const end = files.findIndex(
    (_, index) => index > 0 && totalMinutes(files.slice(0, index + 1), results) > slotMinutes,
  );
  return end < 0 ? files : files.slice(0, end);
}

/** One of several runs of consecutive files that take about equally long, given as `2/12`. */
export function partOf(files: TestFile[], part: string, results: Results): TestFile[] {
  const [, number = 0, count = 0] = (/^(\d+)\/(\d+)$/.exec(part) ?? []).map(Number);
  if (number < 1 || number > count)
    throw new UserError(`PART=${part}`, { remedy: "a part and the number of parts, such as PART=2/16" });
  const total = totalMinutes(files, results);
  return files.filter((_, index) => {
    const start = totalMinutes(files.slice(0, index), results);
    return Math.min(Math.floor((start / total) * count), count - 1) === number - 1;
  });
}
