import { isAbsolute, normalize, relative } from "node:path";
import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { project } from "../../lib/paths";
import { crashCheck, type TestFile } from "./files";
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

const served = (need: Need): Need => (need === "cloud" ? "aio" : need);

/** Whether a file can run after a group's files, on their fixture. */
function canJoin(group: TestFile[], file: TestFile): boolean {
  const provided = group[0]!.needs;
  if (file.name === crashCheck) return !["nothing", "tools", "node"].includes(provided);
  if (file.needs === "empty-cluster" || group.some(({ spoils }) => spoils)) return false;
  return served(provided) === served(file.needs) || (provided === "all-services" && file.needs === "cloud");
}

/** Splits files into runs that share the fixture of their first file. */
export function byFixture(files: TestFile[]): TestFile[][] {
  const groups: TestFile[][] = [];
  for (const file of files) {
    const group = groups.at(-1);
    if (group && canJoin(group, file)) group.push(file);
    else groups.push([file]);
  }
  return groups;
}
