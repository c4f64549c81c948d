import { isAbsolute, normalize, relative } from "node:path";
import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { project } from "../../lib/paths";
import type { TestFile } from "./files";
import { levels, type Need } from "./levels";

export function ofLevels(files: TestFile[], names: string[]): TestFile[] {
  const known = Object.keys(levels);
  for (const name of names)
    if (!known.includes(name))
      throw new UserError(`unknown test level "${name}"${didYouMean(name, known)}`, {
        remedy: `one of ${known.join(", ")}`,
      });
  return files.filter(({ level }) => names.includes(level));
}

/** A pattern is a part of a path, in which `*` stands for any text. Each must match a file. */
export function matching(files: TestFile[], patterns: string[]): TestFile[] {
  const matched = patterns.flatMap((pattern) => {
    const path = isAbsolute(pattern) ? relative(project, pattern) : normalize(pattern);
    const expression = new RegExp(path.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*"));
    const found = files.filter(({ name }) => expression.test(name));
    if (found.length > 0) return found;
    throw new UserError(`no test file matches "${pattern}"`, {
      remedy: "give a path or a part of one, such as TESTS=test/e2e/1-core.test.ts or TESTS='e2e/*restore'",
    });
  });
  return files.filter((file) => matched.includes(file));
}

/** One of several runs of consecutive files that take about equally long, given as `2/12`. */
export function partOf(files: TestFile[], part: string): TestFile[] {
  const [, number = 0, count = 0] = (/^(\d+)\/(\d+)$/.exec(part) ?? []).map(Number);
  if (number < 1 || number > count)
    throw new UserError(`PART=${part}`, { remedy: "a part and the number of parts, such as PART=2/16" });
  const total = files.reduce((sum, { level }) => sum + levels[level].minutes, 0);
  let start = 0;
  return files.filter(({ level }) => {
    const index = Math.floor((start / total) * count);
    start += levels[level].minutes;
    return index === number - 1;
  });
}

function satisfies(provided: Need, needed: Need): boolean {
  if (needed === "empty-cluster") return false;
  const served = (need: Need): Need => (need === "cloud" ? "aio" : need);
  return served(provided) === served(needed) || (provided === "all-services" && needed === "cloud");
}

/** Splits files into runs that share the fixture of their first file. */
export function byFixture(files: TestFile[]): TestFile[][] {
  const groups: TestFile[][] = [];
  for (const file of files) {
    const group = groups.at(-1);
    if (group && !group.at(-1)!.spoils && satisfies(group[0]!.needs, file.needs)) group.push(file);
    else groups.push([file]);
  }
  return groups;
}
