import { readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../lib/error";

export interface Exclude {
  pattern: RegExp;
  reason: string;
}

/** The entries of exclude.txt, and of exclude-fake-driver.txt where no server boots; each must match one of the tests. */
export function readExcludes(tests: string[], serversBoot: boolean): Exclude[] {
  const files = ["exclude.txt", ...(serversBoot ? [] : ["exclude-fake-driver.txt"])];
  const entries = files.flatMap((file) => parseExcludes(readFileSync(join(__dirname, file), "utf8"), file));
  return matchExcludes(entries, tests);
}

/** The entries of a text: `<regular expression>  # <reason>` a line; other lines are empty or comments. */
export function parseExcludes(text: string, file = "exclude.txt"): Exclude[] {
  return text.split("\n").flatMap((line, index) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const [, pattern, reason] = /^(\S+)\s+#\s*(\S.*)$/.exec(line) ?? [];
    try {
      if (pattern && reason) return [{ pattern: new RegExp(pattern), reason }];
    } catch {
      // Told as what has no reason is.
    }
    throw new UserError(`${file}, line ${index + 1} is not a valid entry`, {
      why: line,
      remedy: "<regular expression>  # <reason>",
    });
  });
}

/** The entries, if each matches a test; otherwise Tempest has changed, or somebody has mistyped. */
export function matchExcludes(excludes: Exclude[], tests: string[]): Exclude[] {
  const idle = excludes.find(({ pattern }) => !tests.some((test) => pattern.test(test)));
  if (idle)
    throw new UserError(`the exclusion ${idle.pattern.source} matches no test`, {
      remedy: "correct or remove it",
    });
  return excludes;
}
