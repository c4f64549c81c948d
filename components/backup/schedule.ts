import { z } from "zod";

/* The API server's syntax is that of github.com/robfig/cron v3. Cron libraries on npm also accept 7 for Sunday, L and #. */

interface Field {
  title: string;
  min: number;
  max: number;
  /** Of the values from `min` on. */
  names?: string[];
}

const fields: Field[] = [
  { title: "minute", min: 0, max: 59 },
  { title: "hour", min: 0, max: 23 },
  { title: "day of the month", min: 1, max: 31 },
  { title: "month", min: 1, max: 12, names: "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" ") },
  { title: "day of the week", min: 0, max: 6, names: "SUN MON TUE WED THU FRI SAT".split(" ") },
];

function valueOf(word: string, { min, names = [] }: Field): number {
  if (names.includes(word)) return min + names.indexOf(word);
  return /^\d+$/.test(word) ? Number(word) : NaN;
}

function isRange(text: string, field: Field): boolean {
  const [range, first, last = first, step = "1"] =
    /^(?:[*?]|(\w+)(?:-(\w+))?)(?:\/(\d+))?$/.exec(text.toUpperCase()) ?? [];
  if (!range || Number(step) === 0) return false;
  if (!first || !last) return true;
  const [start, end] = [valueOf(first, field), valueOf(last, field)];
  return field.min <= start && start <= end && end <= field.max;
}

/** The schedule of a CronJob. */
export const schedule = z
  .string()
  .regex(/^\s*\S+(\s+\S+){4}\s*$/, {
    error: "a cron schedule with five fields, such as 15 1 * * * for 01:15 UTC every day",
    abort: true,
  })
  .superRefine((text, context) => {
    const words = text.trim().split(/\s+/);
    for (const [index, field] of fields.entries()) {
      const ranges = words[index]!.split(",").filter((range) => range !== "");
      if (ranges.length > 0 && ranges.every((range) => isRange(range, field))) continue;
      const { title, min, max, names } = field;
      const named = names ? `, or ${names[0]} to ${names.at(-1)}` : "";
      context.addIssue(`a cron schedule whose ${title} is within ${min} to ${max}${named}`);
    }
  });
