import { duration } from "../../lib/progress";
import type { TestFile } from "./files";

export interface Outcome {
  passed: boolean;
  /** One line for each failed test. */
  errors?: string[];
}

export interface Result extends Outcome {
  milliseconds: number;
}

/** The name and the start of the error of each failed test in a TAP report of node:test. */
export function errorsIn(tap: string): string[] {
  const failures = tap.matchAll(/^( *)not ok \d+ - (.*)\n[^]*?^\1 {2}error: (?:\|-)?([^]*?)^\1 {2}\S/gm);
  return [...failures].map(
    ([, , name, error]) => `${name}: ${error!.replace(/\s+/g, " ").trim().slice(0, 300)}`,
  );
}

/** One line for each level, and more for what failed or did not run. A file without a result did not run. */
export function summarize(files: TestFile[], results: Map<TestFile, Result>): string[] {
  return [...new Set(files.map(({ level }) => level))].flatMap((level) => {
    const own = files.filter((file) => file.level === level);
    const names = (passed?: boolean): string[] =>
      own.filter((file) => results.get(file)?.passed === passed).map(({ name }) => name);
    const [passed, failed, notRun] = [names(true), names(false), names(undefined)];
    const time = own.reduce((sum, file) => sum + (results.get(file)?.milliseconds ?? 0), 0);
    const errors = new Set(
      own.flatMap((file) => results.get(file)?.errors ?? []).map((error) => `  ${error}`),
    );
    return [
      `${level}: ${passed.length} of ${own.length} passed, ${duration(0, time)}`,
      ...(failed.length > 0 ? [`${level}: FAILED: ${failed.join(", ")}`, ...errors] : []),
      ...(notRun.length > 0 ? [`${level}: NOT RUN: ${notRun.join(", ")}`] : []),
    ];
  });
}
