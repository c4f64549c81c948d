import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { project } from "../../lib/paths";

/** What tests measure for `make bench`. */
export interface Journal<Entry> {
  add: (entry: Entry) => void;
  /** Returns the entries that are added during `work`. */
  during: (work: () => Promise<void>) => Promise<Entry[]>;
}

/** It is a file outside .genestack, because tests run in processes of their own, and some destroy that folder. */
export function journal<Entry>(name: string): Journal<Entry> {
  const file = join(project, ".genestack.tests", `${name}.jsonl`);
  return {
    add(entry) {
      mkdirSync(dirname(file), { recursive: true });
      appendFileSync(file, `${JSON.stringify(entry)}\n`);
    },
    async during(work) {
      rmSync(file, { force: true });
      await work();
      const lines = existsSync(file) ? readFileSync(file, "utf8").trim().split("\n") : [];
      return lines.map((line) => JSON.parse(line) as Entry);
    },
  };
}
