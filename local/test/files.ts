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
}

/** Reads the lines `// @needs NEED`, `// @spoils` and `// @timeout SECONDS`. */
export function describeFile(name: string, level: Level, source: string): TestFile {
  const [, declared = levels[level].needs] = /^\/\/ @needs (.*?)\s*$/m.exec(source) ?? [];
  const need = needs.find((one) => one === declared);
  if (!need)
    throw new UserError(`${name} needs "${declared}"${didYouMean(declared, needs)}`, {
      remedy: `declare one of ${needs.join(", ")}`,
    });
  const timeout = Number(/^\/\/ @timeout (\d+)\s*$/m.exec(source)?.[1] ?? levels[level].timeout);
  return { name, level, needs: need, spoils: /^\/\/ @spoils\s*$/m.test(source), timeout };
}

/** Every test, by level. Within a level, those that can share its cluster come first. */
export function allFiles(): TestFile[] {
  return (Object.keys(levels) as Level[]).flatMap((level) => {
    if (level === "lint") return describeFile("lint", level, "");
    const files = readdirSync(join(project, "test", level), { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".test.ts"))
      .sort()
      .map((name) => `test/${level}/${name}`)
      .map((name) => describeFile(name, level, readFileSync(join(project, name), "utf8")));
    const shares = (file: TestFile): boolean =>
      [levels[level].needs, "cloud"].includes(file.needs) && !file.spoils;
    return [...files.filter(shares), ...files.filter((file) => !shares(file))];
  });
}
