import { duration } from "../../lib/progress";
import type { TestFile } from "./files";

export interface Result {
  passed: boolean;
  milliseconds: number;
}

/** One line for each level, and more for what failed or did not run. A file without a result did not run. */
export function summarize(files: TestFile[], results: Map<TestFile, Result>): string[] {
  return [...new Set(files.map(({ level }) => level))].flatMap((level) => {
    const own = files.filter((file) => file.level === level);
    const names = (passed?: boolean): string[] =>
      own.filter((file) => results.get(file)?.passed === passed).map(({ name }) => name);
    const [passed, failed, notRun] = [names(true), names(false), names(undefined)];
    const time = own.reduce((sum, file) => sum + (results.get(file)?.milliseconds ?? 0), 0);
    // Unit tests have one result for all files, and the reporter has named the failures.
    if (level === "unit" && passed.length === 0)
      return `unit: ${failed.length > 0 ? "FAILED, see above" : "NOT RUN"}`;
    return [
      `${level}: ${passed.length} of ${own.length} passed, ${duration(0, time)}`,
      ...(failed.length > 0 ? [`${level}: FAILED: ${failed.join(", ")}`] : []),
      ...(notRun.length > 0 ? [`${level}: NOT RUN: ${notRun.join(", ")}`] : []),
    ];
  });
}
