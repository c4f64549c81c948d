import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { project } from "../../lib/paths";
import { type Level, levels, type Need, needs } from "./levels";

export interface TestFile {
  /** Path from the project's root, or `lint`. */
  name: string;
  level: Level;
  needs: Need;
  /** Whether it leaves the cluster unusable for other files. */
  spoils: boolean;
  /** Seconds after which it counts as hung. */
  timeout: number;
  /** Its rough duration, until one is recorded. */
  minutes: number;
}

/** Inspects whichever cluster the previous files leave, even a spoiled one. */
export const crashCheck = "test/e2e/9-crashes.test.ts";

/** Reads the lines `// @needs NEED`, `// @spoils` and `// @timeout SECONDS`. */
export function describeFile(name: string, level: Level, source: string): TestFile {
  const [, need = levels[level].needs] = /^\/\/ @needs (.*?)\s*$/m.exec(source) ?? [];
  const known = Object.keys(needs);
  if (!known.includes(need))
    throw new UserError(`${name} needs "${need}"${didYouMean(need, known)}`, {
      remedy: `declare one of ${known.join(", ")}`,
    });
  const [, timeout] = /^\/\/ @timeout (\d+)\s*$/m.exec(source) ?? [];
  return {
    name,
    level,
    needs: need as Need,
    spoils: /^\/\/ @spoils\s*$/m.test(source),
    timeout: Number(timeout ?? levels[level].timeout),
    // A file declares about twice the time that it takes.
    minutes: timeout ? Number(timeout) / 120 : levels[level].minutes,
  };
}

/** Every test, by level. Within a level, the files that can share a cluster are adjacent. */
export function allFiles(): TestFile[] {
  return (Object.keys(levels) as Level[]).flatMap((level) => {
    if (level === "lint") return describeFile("lint", level, "");
    const order = Object.keys(needs).filter((need) => ![levels[level].needs, "cloud"].includes(need));
    const rank = (file: TestFile): number => 2 * order.indexOf(file.needs) + Number(file.spoils);
    return readdirSync(join(project, "test", level), { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".test.ts"))
      .sort()
      .map((name) => `test/${level}/${name}`)
      .map((name) => describeFile(name, level, readFileSync(join(project, name), "utf8")))
      .sort((a, b) => rank(a) - rank(b));
  });
}
