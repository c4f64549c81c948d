import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { cachePath, hashOf } from "../../lib/cache";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/** The test files that have passed on this exact source. In the cache, because tests destroy .genestack. */
export interface Passes {
  names: string[];
  add: (name: string) => void;
}

export async function readPasses(): Promise<Passes> {
  const git = (...args: string[]): Promise<string> => run("git", args, { cwd: project });
  const untracked = (await git("ls-files", "-z", "--others", "--exclude-standard"))
    .split("\0")
    .filter(Boolean);
  const hash = hashOf({
    texts: [await git("rev-parse", "HEAD"), await git("diff", "HEAD"), ...untracked],
    paths: untracked.map((name) => join(project, name)),
  });
  const folder = cachePath("test-passes", hash);
  const file = join(folder, "names");
  return {
    names: existsSync(file) ? readFileSync(file, "utf8").split("\n") : [],
    add: (name) => {
      mkdirSync(folder, { recursive: true });
      appendFileSync(file, `${name}\n`);
    },
  };
}
